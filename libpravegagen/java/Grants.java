package pravegagen;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the grants of a user (docs/permissions.md) into an access control list (ACL) of Pravega's password file. */
public final class Grants {
    private static final Pattern GRANT = Pattern.compile("(read|write)=([\\w.-]+)(?:/([\\w.-]+))?");

    private Grants() {}

    /**
     * The argument is `admin`, or a list such as `write=orders,read=prices/events`, which can be empty.
     *
     * Each resource of an ACL is a regular expression. The first matching entry applies, so all entries for write access come first.
     *
     * @throws IllegalArgumentException if the argument has another form
     */
    public static String acl(String grants) {
        if (grants.equals("admin")) return "prn::*,READ_UPDATE;";
        if (grants.isEmpty()) return "";
        StringBuilder writes = new StringBuilder();
        StringBuilder reads = new StringBuilder();
        for (String text : grants.split(",", -1)) {
            Matcher grant = GRANT.matcher(text);
            if (!grant.matches()) throw new IllegalArgumentException("invalid grant: " + text);
            boolean isWrite = grant.group(1).equals("write");
            StringBuilder entries = isWrite ? writes : reads;
            String level = isWrite ? ",READ_UPDATE;" : ",READ;";
            String scope = "prn::/scope:" + literal(grant.group(2));
            if (grant.group(3) == null) {
                entries.append(scope + "(/(stream|key-value-table|reader-group):[^/]+)?" + level);
            } else {
                entries.append(scope + "/(stream|key-value-table):" + literal(grant.group(3)) + level);
                reads.append(scope + ",READ;");  // Pravega requires this to create a reader group.
            }
        }
        return writes.append(reads).toString();
    }

    private static String literal(String name) {
        return name.replace(".", "[.]");
    }
}
