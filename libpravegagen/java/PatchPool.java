package pravegagen;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javassist.ByteArrayClassPath;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.LoaderClassPath;

/** The classes as one patch sees them. Each patch has its own pool, so a patch that fails halfway leaves nothing behind. */
final class PatchPool extends ClassPool {
    private PatchPool(Map<String, byte[]> patched) {
        appendClassPath(new LoaderClassPath(ClassLoader.getSystemClassLoader()));
        patched.forEach((name, code) -> insertClassPath(new ByteArrayClassPath(name, code)));
    }

    /** Returns the new bytecode by class name. The result is empty only if the patch is not needed. */
    static Map<String, byte[]> run(String patchClass, List<String> allowed, Map<String, byte[]> patched) throws Exception {
        Patch patch = (Patch) Class.forName(patchClass).getDeclaredConstructor().newInstance();
        PatchPool pool = new PatchPool(patched);
        if (!patch.isNeeded(pool)) return Map.of();
        patch.apply(pool);
        Map<String, byte[]> changes = new HashMap<>();
        for (Object cached : pool.classes.values().toArray()) {
            CtClass type = (CtClass) cached;
            if (!type.isModified()) continue;
            if (!allowed.contains(type.getName().split("\\$")[0])) throw new IllegalStateException("the table of patches omits " + type.getName());
            changes.put(type.getName(), type.toBytecode());
        }
        if (changes.isEmpty()) throw new IllegalStateException("the patch has changed no class");
        return changes;
    }
}
