import java.io.FileOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtMethod;

/** `Fork JAR CLASS PREFIX` writes a JAR with another build of one class. Its methods whose names start with the prefix have new names. */
public class Fork {
    public static void main(String[] arguments) throws Exception {
        CtClass type = ClassPool.getDefault().get(arguments[1]);
        for (CtMethod method : type.getDeclaredMethods()) {
            if (method.getName().startsWith(arguments[2])) method.setName("renamed" + method.getName());
        }
        try (ZipOutputStream jar = new ZipOutputStream(new FileOutputStream(arguments[0]))) {
            jar.putNextEntry(new ZipEntry(arguments[1].replace('.', '/') + ".class"));
            jar.write(type.toBytecode());
        }
    }
}
