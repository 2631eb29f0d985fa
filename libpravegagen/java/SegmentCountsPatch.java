package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.NotFoundException;

/** Calls StreamUpdates. The controller also reads stored segments through these constructors, so the patch repairs existing streams. */
final class SegmentCountsPatch implements Patch {
    private static final String CONTROLLER = "io.pravega.controller.";

    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        for (String segment : new String[] {"store.stream.records.StreamSegmentRecord", "store.kvtable.records.KVTSegmentRecord"}) {
            pool.get(CONTROLLER + segment).getConstructor("(IIJDD)V").insertBefore("$5 = pravegagen.StreamUpdates.keyEnd($5);");
        }
        pool.getMethod(CONTROLLER + "store.stream.PersistentStreamBase", "submitScale").insertBefore("$2 = pravegagen.StreamUpdates.keyRanges($2);");
        pool.getMethod(CONTROLLER + "task.Stream.StreamMetadataTasks", "updateStream")
                .insertAfter("$_ = pravegagen.StreamUpdates.resumeIfRejected($_, this, streamMetadataStore, executor, $1, $2, $4);");
    }
}
