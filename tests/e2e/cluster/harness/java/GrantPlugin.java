import io.pravega.auth.AuthHandler;
import io.pravega.auth.ServerConfig;
import java.security.Principal;

/** An auth plugin whose token is LEVEL@SCOPE. Like most plugins, it compares only the beginning of a resource. */
public class GrantPlugin implements AuthHandler {
    @Override
    public String getHandlerName() {
        return "Bearer";
    }

    @Override
    public Principal authenticate(String token) {
        return () -> token;
    }

    @Override
    public Permissions authorize(String resource, Principal user) {
        String[] grant = user.getName().split("@");
        return (resource + "/").startsWith("prn::/scope:" + grant[1] + "/") ? Permissions.valueOf(grant[0]) : Permissions.NONE;
    }

    @Override
    public void initialize(ServerConfig config) {}
}
