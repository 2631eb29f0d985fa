package pravegagen.streams;

import io.pravega.client.stream.RetentionPolicy;
import io.pravega.client.stream.RetentionPolicy.RetentionType;
import io.pravega.client.stream.ScalingPolicy;
import io.pravega.client.stream.StreamConfiguration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A scope or a stream, as model/stream_entries.h writes it: "orders", or "orders/events segments=3 retention=7d replaces=30d". */
final class Entry {
    private static final String UNLIMITED = "unlimited";
    private static final Map<String, Long> TIME_UNITS = Map.of("d", 86_400_000L, "h", 3_600_000L, "m", 60_000L, "s", 1000L, "ms", 1L);
    private static final Map<String, Long> SIZE_UNITS = Map.of("Ti", 1L << 40, "Gi", 1L << 30, "Mi", 1L << 20, "Ki", 1L << 10,
            "T", 1_000_000_000_000L, "G", 1_000_000_000L, "M", 1_000_000L, "k", 1000L, "", 1L);

    final String name;
    final String scope;
    /** This is null for a scope. */
    final String stream;
    private final Map<String, String> settings = new HashMap<>();

    /** Another attempt would have the same result. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rejected(String reason) {
            super(reason);
        }
    }

    /** A plan adds a comment, and appends the previous settings to a line after " |". */
    static List<Entry> parseAll(List<String> lines) {
        List<Entry> entries = new ArrayList<>();
        for (String line : lines) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                entries.add(new Entry(line.split(" \\|")[0]));
            }
        }
        return entries;
    }

    private Entry(String line) {
        String[] words = line.split(" ");
        name = words[0];
        String[] parts = name.split("/");
        scope = parts[0];
        stream = parts.length > 1 ? parts[1] : null;
        for (int i = 1; i < words.length; i++) {
            String[] setting = words[i].split("=");
            settings.put(setting[0], setting[1]);
        }
    }

    boolean declaresScaling() {
        return settings.containsKey("segments") || settings.containsKey("eventsPerSecond") || settings.containsKey("kilobytesPerSecond");
    }

    StreamConfiguration forNewStream() {
        return withSettings(StreamConfiguration.builder().build());
    }

    StreamConfiguration forExistingStream(StreamConfiguration live) {
        StreamConfiguration desired = withSettings(live);
        RetentionPolicy from = live.getRetentionPolicy();
        RetentionPolicy to = desired.getRetentionPolicy();
        boolean keepsEvents = to == null || (hasType(from, to.getRetentionType()) && to.getRetentionParam() >= from.getRetentionParam());
        if (!keepsEvents && !text(from).equals(settings.get("replaces"))) {
            throw new Rejected("changing the retention from " + text(from) + " to " + text(to) + " can delete events, so the stream is unchanged; "
                    + "to accept that, set `retention.acknowledgeDataLoss: " + text(from) + " to " + text(to) + "`");
        }
        return desired;
    }

    private StreamConfiguration withSettings(StreamConfiguration live) {
        return live.toBuilder().scalingPolicy(scaling(live.getScalingPolicy())).retentionPolicy(retention(live.getRetentionPolicy())).build();
    }

    private ScalingPolicy scaling(ScalingPolicy live) {
        int segments = number("segments", live.getMinNumSegments());
        int factor = number("scaleFactor", live.getScaleFactor() > 0 ? live.getScaleFactor() : 2);
        if (settings.containsKey("eventsPerSecond")) {
            return ScalingPolicy.byEventRate(number("eventsPerSecond", 0), factor, segments);
        }
        if (settings.containsKey("kilobytesPerSecond")) {
            return ScalingPolicy.byDataRate(number("kilobytesPerSecond", 0), factor, segments);
        }
        return settings.containsKey("segments") ? ScalingPolicy.fixed(segments) : live;
    }

    private RetentionPolicy retention(RetentionPolicy live) {
        String declared = settings.get("retention");
        if (declared == null) {
            return live;
        }
        if (declared.equals(UNLIMITED)) {
            return null;
        }
        String unit = declared.replaceFirst("[0-9]+", "");
        RetentionType type = TIME_UNITS.containsKey(unit) ? RetentionType.TIME : RetentionType.SIZE;
        long limit = Long.parseLong(declared.substring(0, declared.length() - unit.length())) * unitsOf(type).get(unit);
        if (hasType(live, type) && live.getRetentionParam() == limit) {
            return live;
        }
        // The maximum limits how long subscribers can delay a truncation. It must not undercut the declared retention.
        long maximum = hasType(live, type) ? Math.max(live.getRetentionMax(), limit) : Long.MAX_VALUE;
        return RetentionPolicy.builder().retentionType(type).retentionParam(limit).retentionMax(maximum).build();
    }

    private int number(String key, int otherwise) {
        return settings.containsKey(key) ? Integer.parseInt(settings.get(key)) : otherwise;
    }

    private static boolean hasType(RetentionPolicy policy, RetentionType type) {
        return policy != null && policy.getRetentionType() == type;
    }

    private static Map<String, Long> unitsOf(RetentionType type) {
        return type == RetentionType.TIME ? TIME_UNITS : SIZE_UNITS;
    }

    /** Uses the largest unit that divides the limit, like Retention::text() in resources/retention.cc. */
    private static String text(RetentionPolicy policy) {
        if (policy == null) {
            return UNLIMITED;
        }
        long limit = policy.getRetentionParam();
        Map.Entry<String, Long> largest = null;
        for (Map.Entry<String, Long> unit : unitsOf(policy.getRetentionType()).entrySet()) {
            if (limit % unit.getValue() == 0 && (largest == null || unit.getValue() > largest.getValue())) {
                largest = unit;
            }
        }
        return limit / largest.getValue() + largest.getKey();
    }
}
