package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.NotFoundException;

/**
 * Calls JournalScan before the condition of the loop over the epochs, `() -> epochToRecover.get() < epoch`. A storage plugin could answer
 * the loop's lookups, but the loop would still take 11 steps for each ledger.
 */
final class EpochSkipsPatch implements Patch {
    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        CtClass journal = pool.get("io.pravega.segmentstore.storage.chunklayer.SystemJournal");
        for (CtMethod method : journal.getDeclaredMethods()) {
            boolean isInScan = method.getName().startsWith("lambda$applySystemLogOperations$");
            boolean isCondition = method.getSignature().equals("(Ljava/util/concurrent/atomic/AtomicLong;)Ljava/lang/Boolean;");
            if (!isInScan || !isCondition) continue;
            journal.addField(CtField.make("private final pravegagen.JournalScan scan = new pravegagen.JournalScan();", journal));
            method.insertBefore("$1.set(scan.nextEpoch(this, $1.get()));");
            return;
        }
        throw new NotFoundException("the loop over the epochs");
    }
}
