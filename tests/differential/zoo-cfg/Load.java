import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Properties;

/** Loads standard input as ZooKeeper loads zoo.cfg, and prints each key and value in hexadecimal UTF-8. */
public class Load {
    public static void main(String[] arguments) throws Exception {
        Properties properties = new Properties();
        properties.load(System.in);
        properties.forEach((key, value) -> System.out.println(hex(key) + "=" + hex(value)));
    }

    private static String hex(Object text) {
        return HexFormat.of().formatHex(text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
