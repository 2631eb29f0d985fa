package pravegagen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Runs before a controller or a segment store, in its JVM. It has the server's own options, class path and plugins, and the server reuses
 * the classes that it loads.
 *
 * The classes of this package must run with Pravega 0.10 to 0.13. scripts/generate/server-jar compiles them.
 */
public final class Agent {
    private Agent() {}

    /** Other programs in the pod, such as the admin CLI, get the same JVM options and are left alone. */
    public static void premain(String ignored) {
        String main = System.getProperty("sun.java.command", "").split(" ")[0];
        if (main.equals("io.pravega.controller.server.Main")) {
            Patches.patchController();
            IdentityCheck.pass(ControllerCheck::new);
        } else if (main.equals("io.pravega.segmentstore.server.host.ServiceStarter")) {
            Patches.patchSegmentStore();  // The identity check loads the classes that these patches change.
            IdentityCheck.pass(SegmentStoreCheck::new);
            DirectMemoryWatch.start();
        }
    }

    /** Ends the container. Kubernetes shows the message in the pod's status. */
    static void exit(int code, String message) {
        try {
            Files.writeString(Path.of("/dev/termination-log"), message, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException error) {
            System.out.println("cannot write the termination message: " + error);
        }
        Runtime.getRuntime().halt(code);
    }
}
