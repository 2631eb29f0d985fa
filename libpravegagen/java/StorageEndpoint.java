package pravegagen;

import io.pravega.common.util.Property;
import io.pravega.common.util.TypedProperties;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The server of long-term storage. Another server can have a copy with the same bucket and prefix.
 *
 * Two spellings are equal here if they are equal in effective/storage_place.cc. The result never contains credentials.
 */
final class StorageEndpoint {
    private static final String AMAZON = "Amazon S3";
    private static final Pattern URI = Pattern.compile("(?s)(?:[^/?]*://)?(?:[^/?]*@)?(\\[[^\\]]*\\]|[^:/?#,;]*)(?::0*(\\d+))?[^/?#;]*([^?#;]*).*");
    private static final Pattern ECS_NAMESPACE = Pattern.compile("namespace=.*?(?=&|%26|$)");

    private StorageEndpoint() {}

    /** Returns an empty text if the settings of this type of storage name no server. */
    static String of(ServiceBuilderConfig config, String type) {
        Properties all = new Properties();
        config.forEach(all::put);
        TypedProperties own = new TypedProperties(all, type.toLowerCase(Locale.ROOT));
        switch (type) {
            case "S3":
                boolean isUsed = own.getBoolean(Property.named("connect.config.uri.override", false));
                String server = isUsed ? normal(own.get(Property.named("connect.config.uri", "", "configUri"))) : AMAZON;
                // Each partition has its own buckets.
                String partition = own.get(Property.named("connect.config.region", "")).replaceFirst("^(cn|us-gov|us-iso\\w*|eu-isoe|eusc)-.*|.*", "$1");
                return server.equals(AMAZON) ? (AMAZON + " " + partition).trim() : server;
            case "EXTENDEDS3":
                String uri = own.get(Property.named("connect.config.uri", "", "configUri"));
                Matcher namespace = ECS_NAMESPACE.matcher(uri);
                return normal(uri) + (namespace.find() ? " " + namespace.group() : "");
            case "AZURE":
                return normal(own.get(Property.named("endpoint", "")));
            case "HDFS":
                return normal(own.get(Property.named("connect.uri", "localhost:9000", "hdfsUrl"))).replaceFirst(":8020(?=/|$)", "");
            case "FILESYSTEM":
                return normal(System.getenv().getOrDefault("STORAGE_EXPORT", ""));
            default:
                Pattern address = Pattern.compile(Pattern.quote(type) + "\\..*(uri|url|endpoint)", Pattern.CASE_INSENSITIVE);
                return all.stringPropertyNames().stream().filter(address.asMatchPredicate()).map(name -> normal(all.getProperty(name))).sorted()
                        .collect(Collectors.joining(" "));
        }
    }

    /** A server has the same data with and without TLS. */
    private static String normal(String uri) {
        Matcher parts = URI.matcher(uri.trim());
        if (!parts.matches() || parts.group(1).isEmpty()) return "";
        String host = qualified(parts.group(1).toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
        // Amazon's regional, FIPS and VPC endpoints all lead to the same buckets. A load balancer in that domain can lead to any server.
        if (host.matches("(s3[.-].*|.*\\.s3\\..*vpce\\.)(?<=\\.)amazonaws\\.com") && !host.contains(".elb.")) return AMAZON;
        String port = parts.group(2) == null || parts.group(2).matches("80|443") ? "" : ":" + parts.group(2);
        return host + port + Path.of("/", parts.group(3)).normalize().toString().replaceFirst("/$", "");
    }

    /** A name inside Kubernetes becomes SERVICE.NAMESPACE or POD.SERVICE.NAMESPACE. */
    private static String qualified(String host) {
        boolean isRelative = host.matches("[^.\\[]+|([^.]+)-\\d+\\.(\\1[^.]*|[^.]+-headless)");
        return isRelative ? host + "." + Identity.ownNamespace() : host.replaceFirst("^([^.]+(\\.[^.]+){1,2}?)\\.svc(\\..*)?$", "$1");
    }
}
