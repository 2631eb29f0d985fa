package pravegagen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;

/** Reads the files of Secret volumes, which the kubelet can replace at any time. */
final class SecretFiles {
    interface Reader<T> {
        T read() throws IOException;
    }

    private SecretFiles() {}

    /** A server that runs outside a pod can have its volumes in another directory. */
    static Path directory(String name) {
        return Path.of(System.getProperty("pravegagen.volumes", "/etc"), name);
    }

    /** Returns an empty text if the file is missing or is not UTF-8. shell/basic-token.sh removes the same line breaks. */
    static String read(Path file) {
        return readOr(() -> Files.readString(file).replaceFirst("[\r\n]+\\z", ""), "");
    }

    /** The kubelet switches a link to a new directory and deletes the old one, so a single attempt can miss a file that always exists. */
    static <T> T readOr(Reader<T> reader, T otherwise) {
        for (int attempt = 1; ; attempt++) {
            try {
                return reader.read();
            } catch (IOException | CompletionException unreadable) {
                if (attempt == 2) return otherwise;
            }
        }
    }
}
