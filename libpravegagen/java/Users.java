package pravegagen;

import io.pravega.auth.AuthConstants;
import io.pravega.auth.AuthException;
import io.pravega.auth.AuthHandler;
import io.pravega.auth.AuthPluginConfig;
import io.pravega.auth.AuthenticationException;
import io.pravega.auth.ServerConfig;
import io.pravega.authplugin.basic.PasswordAuthHandler;
import io.pravega.shared.security.auth.UserPrincipal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Authenticates and authorizes the clients of a controller. Each request is checked against the current files of the Secrets.
 *
 * The users of the input are in one file, with a line "NAME GRANTS" for each. They replace the users of the password file that have the same
 * name. resolve/hardened_users.cc mounts the files.
 */
public final class Users implements AuthHandler {
    private static final Path GRANTS = SecretFiles.directory("pravega-grants").resolve("users.txt");
    private static final Path PASSWORDS = SecretFiles.directory("pravega-passwords").resolve("users");

    private final Set<String> declared = new HashSet<>();
    private final PasswordAuthHandler declaredAccess = new PasswordAuthHandler();
    private UserFile file;
    private UserFile previousFile;

    @Override
    public String getHandlerName() {
        return AuthConstants.BASIC;
    }

    @Override
    public void initialize(ServerConfig config) {
        String location = config.toAuthHandlerProperties().getProperty(AuthPluginConfig.BASIC_AUTHPLUGIN_DATABASE, "");
        boolean hasGrants = Files.exists(GRANTS);
        // Pravega then skips this handler, so a plugin can provide the method.
        if (location.isEmpty() && !hasGrants) throw new IllegalStateException("neither users nor a password file are configured");
        file = new UserFile(Path.of(location));
        previousFile = new UserFile(Path.of(location + ".previous"));
        try {
            if (hasGrants) loadGrants();
        } catch (IOException | RuntimeException error) {
            // Pravega would only log the exception, and the controller would become ready and reject everybody.
            String message = "cannot load the users from " + GRANTS + ": " + error;
            System.out.println(message);
            Agent.exit(1, message);
        }
    }

    /** Pravega evaluates the ACLs, and it accepts them only as a file. That file has no passwords. */
    private void loadGrants() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(GRANTS)) {
            String[] fields = line.split(" ", 2);
            declared.add(fields[0]);
            lines.add(fields[0] + "::" + Grants.acl(fields.length == 2 ? fields[1] : ""));
        }
        Path acls = Files.write(Files.createTempFile("grants", null), lines);
        declaredAccess.initialize(acls.toString());
        Files.delete(acls);
    }

    /** The controller logs the exception, so its message contains nothing that the client has sent, except for a known name. */
    @Override
    public Principal authenticate(String token) throws AuthException {
        String[] login = decode(token);
        String name = login[0];
        if (!declared.contains(name)) {
            if (!file.has(name)) throw new AuthenticationException("unknown user");
            if (file.accepts(token) || previousFile.accepts(token)) return new UserPrincipal(name);
        } else {
            // In this order, a password that moves to the previous key between the two reads is still found.
            String password = SecretFiles.read(PASSWORDS.resolve(name));
            if (password.isEmpty()) throw new AuthenticationException("user " + name + " is disabled, because it has no usable password");
            if (matches(login[1], password) || matches(login[1], SecretFiles.read(PASSWORDS.resolve(".old").resolve(name))))
                return new UserPrincipal(name);
        }
        throw new AuthenticationException("wrong password for user " + name);
    }

    @Override
    public Permissions authorize(String resource, Principal user) {
        return declared.contains(user.getName()) ? declaredAccess.authorize(resource, user) : file.authorize(resource, user);
    }

    private static String[] decode(String token) throws AuthenticationException {
        String[] login;
        try {
            login = new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException notBase64) {
            login = new String[0];
        }
        if (login.length != 2) throw new AuthenticationException("the token is not NAME:PASSWORD in Base64");
        return login;
    }

    /** The time of the comparison depends only on the length of the given password. */
    private static boolean matches(String given, String stored) {
        return !stored.isEmpty() && MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), stored.getBytes(StandardCharsets.UTF_8));
    }
}
