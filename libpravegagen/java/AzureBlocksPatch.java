package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.NotFoundException;

/** Calls AzureBlocks from doWrite, which has just read the blob's properties into its variable `metadata`. */
final class AzureBlocksPatch implements Patch {
    private static final String STORAGE = "io.pravega.storage.azure.AzureChunkStorage";

    @Override
    public boolean isNeeded(ClassPool pool) {
        return pool.find(STORAGE) != null;
    }

    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        Patch.replaceCalls(pool.getMethod(STORAGE, "doWrite"), "appendBlock", "$_ = pravegagen.AzureBlocks.append($0, metadata, $$);");
    }
}
