package pravegagen;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The bytecode of the changed classes. The JVM gets it in place of the original when it loads one of them. */
final class PatchedClasses implements ClassFileTransformer {
    /** The keys are class names. */
    final Map<String, byte[]> bytecode = new ConcurrentHashMap<>();
    private final ClassLoader serverLoader = ClassLoader.getSystemClassLoader();
    private final Instrumentation jvm;

    PatchedClasses(Instrumentation jvm) {
        this.jvm = jvm;
        jvm.addTransformer(this);
    }

    @Override
    public byte[] transform(ClassLoader loader, String path, Class<?> redefined, ProtectionDomain domain, byte[] original) {
        return loader == serverLoader && path != null && redefined == null ? bytecode.get(path.replace('/', '.')) : null;
    }

    /** Adds all changes of one patch, or none. */
    void add(Map<String, byte[]> changes) {
        for (Class<?> loaded : jvm.getInitiatedClasses(serverLoader)) {
            if (changes.containsKey(loaded.getName())) throw new IllegalStateException(loaded.getName() + " is already loaded");
        }
        bytecode.putAll(changes);
    }

    /** Throws the error that the JVM would throw at the first use of a changed class. A separate loader keeps the server's classes unloaded. */
    void verify(Map<String, byte[]> changes) throws ClassNotFoundException {
        Map<String, byte[]> all = new HashMap<>(bytecode);
        all.putAll(changes);
        ClassLoader trial = new ClassLoader(serverLoader.getParent()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                try (InputStream file = serverLoader.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (file == null) throw new ClassNotFoundException(name);
                    byte[] code = all.containsKey(name) ? all.get(name) : file.readAllBytes();
                    return defineClass(name, code, 0, code.length);
                } catch (IOException error) {
                    throw new ClassNotFoundException(name, error);
                }
            }
        };
        // Reflection links a class, but does not initialize it.
        for (String name : changes.keySet()) trial.loadClass(name).getDeclaredConstructors();
    }
}
