import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.util.Properties;

/** `Endpoints PROPERTIES...` prints the endpoint that the agent would record for each text of a properties file. */
public class Endpoints {
    public static void main(String[] texts) throws Exception {
        Method endpoint = Class.forName("pravegagen.StorageEndpoint").getDeclaredMethod("of", ServiceBuilderConfig.class, String.class);
        endpoint.setAccessible(true);
        for (String text : texts) {
            Properties properties = new Properties();
            properties.load(new StringReader(text));
            System.out.println("endpoint: " + endpoint.invoke(null, ServiceBuilderConfig.builder().include(properties).build(), properties.get("type")));
        }
    }
}
