package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.NotFoundException;

/** A reader compacts its group's state when a timer of 3 seconds expires. The only reader of a group resets that timer every 2 seconds. */
final class ReaderCompactionPatch implements Patch {
    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        String readers = "((io.pravega.client.stream.impl.ReaderGroupState) sync.getState()).getOnlineReaders()";
        pool.getMethod("io.pravega.client.stream.impl.ReaderGroupStateManager", "updateLagIfNeeded")
                .insertAfter("if ($_ && " + readers + ".size() == 1) compactIfNeeded();");
    }
}
