package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.NotFoundException;

/** Calls FirstChunks. The arguments are the transaction, a map of offsets, the segment, its previous chunk, the new chunk and its offset. */
final class FirstChunksPatch implements Patch {
    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        pool.getMethod("io.pravega.segmentstore.storage.chunklayer.SystemJournal", "applyChunkAddition")
                .insertBefore("if ($4.isEmpty() && $6 == 0L) pravegagen.FirstChunks.dropFailedWrites($1, $3);");
    }
}
