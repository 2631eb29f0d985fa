package pravegagen;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.NotFoundException;

/** Reports each failed allocation to DirectMemoryWatch. Both the network buffers and the cache come from this method. */
final class MemoryErrorsPatch implements Patch {
    @Override
    public void apply(ClassPool pool) throws CannotCompileException, NotFoundException {
        pool.get("io.netty.buffer.AbstractByteBufAllocator").getMethod("directBuffer", "(II)Lio/netty/buffer/ByteBuf;")
                .addCatch("{ pravegagen.DirectMemoryWatch.reportError(); throw $e; }", pool.get("java.lang.OutOfMemoryError"));
    }
}
