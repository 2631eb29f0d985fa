package pravegagen;

import io.pravega.shared.security.auth.Credentials;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * The credentials with which a server connects to a controller, to scale streams and to write watermarks. Each request uses the current
 * value of their Secret. The volume has either the password in users/NAME, or the whole token.
 */
public final class ServerLogin implements Credentials {
    private static final long serialVersionUID = 1;
    private static final Path VOLUME = SecretFiles.directory("pravega-login");
    private static final File USER = SecretFiles.readOr(ServerLogin::onlyUser, null);
    private static final String PREFIX = "pravega.client.auth.";

    /** Makes Pravega's client look for a Credentials plugin. Returns false if the input has its own plugin, or no Secret to follow. */
    static boolean enable() {
        if (!Files.isDirectory(VOLUME) || Boolean.getBoolean(PREFIX + "loadDynamic")) return false;
        System.setProperty(PREFIX + "loadDynamic", "true");
        return true;
    }

    @Override
    public String getAuthenticationType() {
        return System.getProperty(PREFIX + "method");
    }

    /** The property has the token from the start of the pod. It applies if the Secret has the upstream operator's format. */
    @Override
    public String getAuthenticationToken() {
        if (USER != null) {
            String login = USER.getName() + ":" + SecretFiles.read(USER.toPath());
            return Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        }
        String token = SecretFiles.read(VOLUME.resolve("token"));
        return token.isEmpty() ? System.getProperty(PREFIX + "token") : token;
    }

    private static File onlyUser() throws IOException {
        File[] files = VOLUME.resolve("users").toFile().listFiles();
        if (files == null || files.length != 1) throw new FileNotFoundException();
        return files[0];
    }
}
