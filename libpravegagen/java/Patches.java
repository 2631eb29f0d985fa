package pravegagen;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Applies the rows of patches.tsv, and decides whether the server may start without those that fail (docs/patches.md).
 *
 * This class refers neither to Javassist nor to Pravega, so a missing library is a failure like any other.
 */
final class Patches {
    private static final String WAIVER = "pravegagen.waivePatches";
    // `status` reads only the end of a log, so a running server repeats its failures (status/server_report.h).
    private static final int REPEAT_SECONDS = 60;

    private static final class Row {
        final String name;
        final List<String> servers;
        final boolean isPermission;
        final List<String> classes;

        Row(String[] cells) {
            name = cells[0];
            servers = List.of(cells[1].split(","));
            isPermission = cells[2].equals("permission");
            classes = List.of(cells[3].split(","));
        }

        String patchClass() {
            StringBuilder result = new StringBuilder("pravegagen.");
            for (String word : name.split("-")) result.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
            return result + "Patch";
        }
    }

    private Patches() {}

    /** Returns only if the server may start. The last argument can load Pravega's classes, so it runs after the patches. */
    static void apply(Instrumentation jvm, String server, Callable<Boolean> hasAuthentication) throws IOException {
        List<Row> rows = Agent.table("patches.tsv").stream().map(Row::new).filter(row -> row.servers.contains(server)).collect(Collectors.toList());
        String release = Release.version(rows.stream().flatMap(row -> row.classes.stream()).collect(Collectors.toList()));
        PatchedClasses patched = new PatchedClasses(jvm);
        List<String> applied = new ArrayList<>();
        Map<Row, Throwable> failures = new LinkedHashMap<>();
        for (Row row : rows) {
            try {
                Map<String, byte[]> changes = PatchPool.run(row.patchClass(), row.classes, patched.bytecode);
                if (release == null) patched.verify(changes);  // The tests have verified the releases.
                patched.add(changes);
                if (!changes.isEmpty()) applied.add(row.name);
            } catch (Exception | LinkageError error) {
                failures.put(row, error);
            }
        }
        log((release == null ? "Pravega is not a released build" : "Pravega is the release " + release) + "; applied patches: " + String.join(", ", applied));
        if (failures.isEmpty()) return;
        failures.forEach((row, error) -> log("the patch " + row.name + " has failed: " + error));
        if (release != null) {
            refuse(failures, "The server is Pravega " + release + ", for which every patch must apply."
                    + " Restore the image's libraries, including Javassist, and put other Java agents after this one.");
        }
        String report = "runs without the patches " + names(failures);
        List<String> waived = List.of(System.getProperty(WAIVER, "").split(","));
        failures.keySet().removeIf(row -> !row.isPermission || waived.contains(row.name));
        if (!failures.isEmpty() && isTrueOrUnknown(hasAuthentication)) {
            refuse(failures, "Without them, users can exceed their permissions. Use a released build of Pravega. To accept that risk, add the"
                    + " JVM option -D" + WAIVER + "=" + (String.join(",", waived) + "," + names(failures)).replaceFirst("^,", "") + " to this server.");
        }
        log(report);
        Agent.repeat("patch-report", REPEAT_SECONDS, () -> log(report));
    }

    private static boolean isTrueOrUnknown(Callable<Boolean> question) {
        try {
            return question.call();
        } catch (Exception | LinkageError error) {
            return true;
        }
    }

    private static String names(Map<Row, Throwable> failures) {
        return failures.keySet().stream().map(row -> row.name).collect(Collectors.joining(","));
    }

    private static void refuse(Map<Row, Throwable> failures, String consequence) {
        String cause = failures.values().iterator().next().toString().split("\n")[0];
        String message = "The agent cannot apply the patches " + names(failures) + " (" + cause + "). " + consequence;
        log(message);
        Agent.exit(Refusal.PATCH_FAILED, message);
    }

    private static void log(String message) {
        System.out.println("agent: " + message);
    }
}
