package pravegagen;

import io.pravega.auth.AuthHandler.Permissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which requests a delegation token allows on a segment store (docs/permissions.md). */
public final class SegmentAccess {
    /** The segments of the table NAME are in the directory NAME_kvtable. */
    static final String TABLE_SUFFIX = "_kvtable";
    // The name of a segment is also a path in long-term storage, so its directories must not be `.` or `..`.
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?/)([^/]+)/(?!\\.\\.?/)([^/]+)/[^/]+");

    private SegmentAccess() {}

    /** The argument is Pravega's name of a request. A request of a later version needs write access, unless its name says that it reads. */
    public static Permissions required(String operation) {
        boolean reads = operation.startsWith("read") || operation.startsWith("get") || operation.equals("ListStorageChunks");
        return reads ? Permissions.READ : Permissions.READ_UPDATE;
    }

    /** Only the holders of the signing key have the claim `*`. Any other claim covers the segments of exactly one stream or table. */
    public static boolean covers(String claim, String segment) {
        if (claim.equals("*")) return true;
        Matcher parts = SEGMENT.matcher(segment);
        if (!parts.matches()) return false;
        String scope = "prn::/scope:" + parts.group(1);
        return claim.equals(scope + "/stream:" + parts.group(2)) || (claim + TABLE_SUFFIX).equals(scope + "/key-value-table:" + parts.group(2));
    }
}
