package pravegagen;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Registers {@link Users} and {@link ServerLogin} as plugins of Pravega, which finds plugins with the context class loader of its threads.
 *
 * Service files in this JAR would not work: the JAR is last on the class path, and Pravega uses the first plugin of each method.
 */
final class AuthPlugins extends ClassLoader {
    private static final String HANDLERS = "META-INF/services/io.pravega.auth.AuthHandler";
    private static final String CREDENTIALS = "META-INF/services/io.pravega.shared.security.auth.Credentials";

    private final boolean isController;
    private final boolean hasLogin = ServerLogin.enable();

    private AuthPlugins(boolean isController) {
        super(getSystemClassLoader());
        this.isController = isController;
    }

    /** The server's threads inherit the class loader from the main thread. */
    static void install(boolean isController) {
        AuthPlugins plugins = new AuthPlugins(isController);
        if (isController || plugins.hasLogin) Thread.currentThread().setContextClassLoader(plugins);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (hasLogin && name.equals(CREDENTIALS)) return serviceFile("pravegagen.ServerLogin");
        if (!isController || !name.equals(HANDLERS)) return super.getResources(name);
        StringBuilder handlers = new StringBuilder();
        for (URL file : Collections.list(super.getResources(name))) {
            try (InputStream content = file.openStream()) {
                handlers.append(new String(content.readAllBytes(), StandardCharsets.UTF_8)).append('\n');
            }
        }
        return serviceFile(handlers.toString().replace("io.pravega.authplugin.basic.PasswordAuthHandler", "pravegagen.Users"));
    }

    private static Enumeration<URL> serviceFile(String classes) throws IOException {
        URLStreamHandler inMemory = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(classes.getBytes(StandardCharsets.UTF_8));
                    }
                };
            }
        };
        return Collections.enumeration(List.of(new URL(null, "pravegagen:services", inMemory)));
    }
}
