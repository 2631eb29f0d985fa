package example;

import io.pravega.shared.security.auth.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the token from a file for each request, because the kubelet replaces the token before it expires. */
public final class TokenFileCredentials implements Credentials {
    static final String METHOD = "Bearer";
    private static final long serialVersionUID = 1L;
    private static final Path TOKEN = Path.of("/var/run/secrets/pravega/token");

    @Override
    public String getAuthenticationType() {
        return METHOD;
    }

    @Override
    public String getAuthenticationToken() {
        try {
            return Files.readString(TOKEN).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
