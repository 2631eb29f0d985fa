package pravegagen;

import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import io.pravega.storage.azure.AzureClient;
import java.lang.invoke.MethodHandles;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.LoaderClassPath;
import javassist.NotFoundException;
import javassist.expr.ExprEditor;
import javassist.expr.MethodCall;

/**
 * Inserts one call into each of two classes of Pravega before they are loaded. Javassist is in every image, because the REST server needs it.
 *
 * A storage plugin cannot do the same: it could answer the lookups of a journal scan, but the scan would still take 11 steps for each ledger.
 */
final class StoragePatches {
    private static final String JOURNAL = "io.pravega.segmentstore.storage.chunklayer.SystemJournal";
    private static final String AZURE = "io.pravega.storage.azure.AzureChunkStorage";

    private StoragePatches() {}

    /** A class of an unknown build of Pravega stays as it is. */
    static void install() {
        try {
            ClassPool pool = new ClassPool();
            pool.appendClassPath(new LoaderClassPath(ClassLoader.getSystemClassLoader()));
            define(withEpochSkips(pool.get(JOURNAL)), ChunkStorage.class);
            if (pool.find(AZURE) != null) define(withBlockLimits(pool.get(AZURE)), AzureClient.class);
        } catch (Exception | LinkageError error) {
            System.out.println("storage: cannot patch this build of Pravega: " + error);
        }
    }

    /** The call precedes the condition of the loop over the epochs, `() -> epochToRecover.get() < epoch`. */
    private static CtClass withEpochSkips(CtClass journal) throws CannotCompileException, NotFoundException {
        for (CtMethod method : journal.getDeclaredMethods()) {
            boolean isInScan = method.getName().startsWith("lambda$applySystemLogOperations$");
            boolean isCondition = method.getSignature().equals("(Ljava/util/concurrent/atomic/AtomicLong;)Ljava/lang/Boolean;");
            if (!isInScan || !isCondition) continue;
            journal.addField(CtField.make("private final pravegagen.JournalScan scan = new pravegagen.JournalScan();", journal));
            method.insertBefore("$1.set(scan.nextEpoch(this, $1.get()));");
            return journal;
        }
        throw new NotFoundException("the loop over the epochs");
    }

    /** doWrite has just read the blob's properties into its variable `metadata`. */
    private static CtClass withBlockLimits(CtClass storage) throws CannotCompileException, NotFoundException {
        storage.getDeclaredMethod("doWrite").instrument(new ExprEditor() {
            @Override
            public void edit(MethodCall call) throws CannotCompileException {
                if (call.getMethodName().equals("appendBlock")) call.replace("$_ = pravegagen.AzureBlocks.append($0, metadata, $$);");
            }
        });
        if (!storage.isModified()) throw new NotFoundException("the call of appendBlock");
        return storage;
    }

    private static void define(CtClass patched, Class<?> inSamePackage) throws Exception {
        MethodHandles.privateLookupIn(inSamePackage, MethodHandles.lookup()).defineClass(patched.toBytecode());
    }
}
