package pravegagen;

import io.pravega.auth.AuthException;
import io.pravega.auth.AuthHandler.Permissions;
import io.pravega.authplugin.basic.PasswordAuthHandler;
import io.pravega.shared.security.auth.UserPrincipal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** A password file in Pravega's format. Pravega's own handler loads it again after each change. A missing file has no users. */
final class UserFile {
    private static final PasswordAuthHandler NO_USERS = new PasswordAuthHandler();

    private final Path path;
    private Map<String, Object> loadedVersion;
    private PasswordAuthHandler loaded;

    UserFile(Path path) {
        this.path = path;
    }

    boolean has(String name) {
        try {
            current().authorize("", new UserPrincipal(name));
            return true;
        } catch (CompletionException unknownUser) {
            return false;
        }
    }

    boolean accepts(String token) {
        try {
            return current().authenticate(token) != null;
        } catch (AuthException rejected) {
            return false;
        }
    }

    Permissions authorize(String resource, Principal user) {
        try {
            return current().authorize(resource, user);
        } catch (CompletionException removedUser) {
            return Permissions.NONE;
        }
    }

    private synchronized PasswordAuthHandler current() {
        return SecretFiles.readOr(this::loadIfChanged, NO_USERS);
    }

    private PasswordAuthHandler loadIfChanged() throws IOException {
        Map<String, Object> version = Files.readAttributes(path, "fileKey,lastModifiedTime,size");
        if (!version.equals(loadedVersion)) {
            PasswordAuthHandler handler = new PasswordAuthHandler();
            handler.initialize(path.toString());
            loaded = handler;
            loadedVersion = version;
        }
        return loaded;
    }
}
