package pravegagen;

import com.google.common.hash.Hashing;
import io.pravega.auth.AuthHandler.Permissions;
import io.pravega.auth.AuthenticationException;
import io.pravega.auth.AuthorizationException;
import io.pravega.controller.server.security.auth.handler.AuthContext;
import io.pravega.controller.util.Config;
import io.pravega.shared.security.auth.AuthorizationResource;
import io.pravega.shared.security.auth.AuthorizationResourceImpl;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sender of a gRPC request. Its permissions follow from the answers of its auth handler, which can be a plugin. */
public final class Caller {
    static final AuthorizationResource RESOURCES = new AuthorizationResourceImpl();
    // A name with a slash could match a pattern for one resource, and denote another.
    private static final Pattern RESOURCE = Pattern.compile("prn::/(?:scope:([^/]+)(?:/(stream|key-value-table|reader-group):([^/]+))?)?");

    private final AuthContext context;

    public Caller(AuthContext context) {
        this.context = context;
    }

    static Caller current() {
        AuthContext context = AuthContext.current();
        if (context.getPrincipal() == null) throw new AuthenticationException("the request has no credentials");
        return new Caller(context);
    }

    /** The result for a reader group is the access to read it. Only mayChange decides about changes. */
    public Permissions accessTo(String resource) {
        Matcher parts = RESOURCE.matcher(resource);
        if (!parts.matches()) return Permissions.NONE;
        Permissions granted = granted(resource);
        String scope = parts.group(1);
        String kind = parts.group(2);
        String name = parts.group(3);
        if ("reader-group".equals(kind) && granted == Permissions.NONE) {
            return mayChange(scope, name) ? Permissions.READ : Permissions.NONE;
        }
        // Clients locate the segments of a table as those of a stream.
        if ("stream".equals(kind) && granted != Permissions.READ_UPDATE && name.matches(".+" + SegmentAccess.TABLE_SUFFIX)) {
            Permissions table = granted(RESOURCES.ofKeyValueTableInScope(scope, name.substring(0, name.lastIndexOf(SegmentAccess.TABLE_SUFFIX))));
            return table.compareTo(granted) > 0 ? table : granted;
        }
        return granted;
    }

    /** A group that does not exist has no creator yet, so a reader cannot obtain a token for it in advance. */
    boolean mayChange(String scope, String group) {
        Permissions onGroup = granted(RESOURCES.ofReaderGroupInScope(scope, group));
        if (onGroup == Permissions.READ_UPDATE) return true;
        Permissions onScope = granted(RESOURCES.ofScope(scope));
        if (onScope == Permissions.READ_UPDATE) {
            if (onGroup == Permissions.READ) return true;
        } else if (!Config.WRITES_TO_RGSTREAMS_WITH_READ_PERMISSIONS || onGroup == Permissions.NONE && onScope == Permissions.NONE) {
            return false;
        }
        Set<String> creators = ControllerMetadata.creatorTags(scope, group);
        return creators != null && (creators.isEmpty() ? onGroup == Permissions.READ : creators.contains(creatorTag()));
    }

    /** The tag is a digest, because a plugin's name for a user can be long, or can be the user's secret. */
    String creatorTag() {
        String user = context.getAuthHandler().getHandlerName() + ":" + context.getPrincipal().getName();
        return ControllerMetadata.CREATOR_TAG + Hashing.sha256().hashString(user, StandardCharsets.UTF_8);
    }

    void require(String resource, Permissions needed) {
        if (accessTo(resource).compareTo(needed) < 0) throw refusal(needed + " access to " + resource);
    }

    AuthorizationException refusal(String action) {
        return new AuthorizationException(context.getPrincipal() + " is not allowed " + action);
    }

    private Permissions granted(String resource) {
        return RESOURCE.matcher(resource).matches() ? context.getAuthHandler().authorize(resource, context.getPrincipal()) : Permissions.NONE;
    }
}
