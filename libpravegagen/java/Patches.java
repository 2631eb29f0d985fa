package pravegagen;

import io.netty.util.internal.PlatformDependent;
import io.pravega.client.stream.impl.ByteBufferSerializer;
import io.pravega.segmentstore.server.host.handler.ServerConnection;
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
 * Inserts calls into four classes of Pravega before they are loaded (docs/design.md). Javassist is in every image, because the
 * REST servers need it.
 */
final class Patches {
    private static final String JOURNAL = "io.pravega.segmentstore.storage.chunklayer.SystemJournal";
    private static final String AZURE = "io.pravega.storage.azure.AzureChunkStorage";
    private static final String TRACKER = "io.pravega.segmentstore.server.host.handler.ConnectionTracker";
    private static final String READER = "io.pravega.client.stream.impl.ReaderGroupStateManager";

    interface Patch {
        void apply(ClassPool pool) throws Exception;
    }

    private Patches() {}

    static void patchSegmentStore() {
        install(pool -> define(withFirstChunkRetries(withEpochSkips(pool.get(JOURNAL))), ChunkStorage.class));
        install(pool -> define(withSmallerBacklog(pool.get(TRACKER)), ServerConnection.class));
        install(pool -> {
            if (pool.find(AZURE) != null) define(withBlockLimits(pool.get(AZURE)), AzureClient.class);
        });
    }

    static void patchController() {
        install(pool -> define(withCompaction(pool.get(READER)), ByteBufferSerializer.class));
    }

    /** A class of an unknown build of Pravega stays as it is. */
    private static void install(Patch patch) {
        try {
            ClassPool pool = new ClassPool();
            pool.appendClassPath(new LoaderClassPath(ClassLoader.getSystemClassLoader()));
            patch.apply(pool);
        } catch (Exception | LinkageError error) {
            System.out.println("agent: cannot patch this build of Pravega: " + error);
        }
    }

    /**
     * The call precedes the condition of the loop over the epochs, `() -> epochToRecover.get() < epoch`. A storage plugin could answer the
     * loop's lookups, but the loop would still take 11 steps for each ledger.
     */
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

    /** The arguments are the transaction, a map of offsets, the segment, its previous chunk, the new chunk and its offset. */
    private static CtClass withFirstChunkRetries(CtClass journal) throws CannotCompileException, NotFoundException {
        journal.getDeclaredMethod("applyChunkAddition").insertBefore("if ($4.isEmpty() && $6 == 0L) pravegagen.FirstChunks.dropFailedWrites($1, $3);");
        return journal;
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

    /**
     * The second argument limits the unacknowledged writes of one connection, and twice that limits all connections. It is always 128 MiB,
     * which suits 4 GiB of direct memory. With less, a few fast writers exhaust the memory, because those writes also enter the cache at once.
     */
    private static CtClass withSmallerBacklog(CtClass tracker) throws CannotCompileException, NotFoundException {
        long bytes = Math.max(PlatformDependent.maxDirectMemory() / 32, 8 << 20);
        tracker.getConstructor("(II)V").insertBefore("$2 = (int) Math.min((long) $2, " + bytes + "L);");
        return tracker;
    }

    /** A reader compacts its group's state when a timer of 3 seconds expires. The only reader of a group resets that timer every 2 seconds. */
    private static CtClass withCompaction(CtClass reader) throws CannotCompileException, NotFoundException {
        String readers = "((io.pravega.client.stream.impl.ReaderGroupState) sync.getState()).getOnlineReaders()";
        reader.getDeclaredMethod("updateLagIfNeeded").insertAfter("if ($_ && " + readers + ".size() == 1) compactIfNeeded();");
        return reader;
    }

    private static void define(CtClass patched, Class<?> inSamePackage) throws Exception {
        MethodHandles.privateLookupIn(inSamePackage, MethodHandles.lookup()).defineClass(patched.toBytecode());
    }
}
