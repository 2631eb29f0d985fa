package pravegagen;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

/** Recognizes a released build of Pravega by the checksums of its classes, which releases.tsv has for each JAR. */
final class Release {
    // Pravega's tools and most plugins use other packages. scripts/generate/pravega-releases has the same pattern.
    private static final Pattern SERVER_CLASS = Pattern.compile("io/pravega/(auth|authplugin|client|common|controller|segmentstore|shared|storage)/.*\\.class");

    private Release() {}

    /** Returns null for any other build. A JAR need not list its directories, so the patched classes are looked up too. */
    static String version(List<String> patchedClasses) throws IOException {
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        List<URL> sources = new ArrayList<>(Collections.list(loader.getResources("io/pravega/")));
        for (String name : patchedClasses) sources.addAll(Collections.list(loader.getResources(name.replace('.', '/') + ".class")));
        Set<String> jars = new HashSet<>();
        Set<String> checksums = new HashSet<>();
        for (URL source : sources) {
            if (!source.getProtocol().equals("jar")) return null;
            JarURLConnection connection = (JarURLConnection) source.openConnection();
            if (!jars.add(connection.getJarFileURL().toString())) continue;
            long checksum = checksum(connection.getJarFile());
            if (checksum != 0) checksums.add(Long.toHexString(checksum));
        }
        for (String[] release : Agent.table("releases.tsv")) {
            if (!checksums.isEmpty() && List.of(release[1].split(" ")).containsAll(checksums)) return release[0];
        }
        return null;
    }

    /** The directory of a JAR has the CRC of each entry, so no class is read. The checksum detects changes, and not forgeries. */
    private static long checksum(JarFile jar) {
        return jar.stream().filter(entry -> SERVER_CLASS.matcher(entry.getName()).matches()).mapToLong(ZipEntry::getCrc).sum();
    }
}
