package pravegagen;

import io.pravega.shared.security.crypto.StrongPasswordProcessor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * The pod template of 0.3.0's controllers runs this class in an init container. An update replaces the JAR before the segment stores, and
 * that template after them. Without this class, a controller that is evicted in between could not start again.
 *
 * The arguments are a directory with users/NAME and userdata.txt, the password file to write, and NAME:ACL for each user.
 */
final class PasswordFile {
    private PasswordFile() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Path others = Path.of(arguments[0], "userdata.txt");
        List<String> lines = new ArrayList<>(Files.exists(others) ? Files.readAllLines(others, StandardCharsets.ISO_8859_1) : List.of());
        if (lines.contains("")) lines.subList(lines.indexOf(""), lines.size()).clear();  // Pravega stops at the first empty line.
        for (String user : Arrays.copyOfRange(arguments, 2, arguments.length)) {
            String[] fields = user.split(":", 2);
            String password = SecretFiles.read(Path.of(arguments[0], "users", fields[0]));
            // Nobody knows the password of a disabled user.
            String hash = StrongPasswordProcessor.builder().build().encryptPassword(password.isEmpty() ? UUID.randomUUID().toString() : password);
            lines.add(fields[0] + ":" + hash + ":" + fields[1]);
        }
        Files.write(Path.of(arguments[1]), lines, StandardCharsets.ISO_8859_1);
    }
}
