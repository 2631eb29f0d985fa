import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;

/**
 * `PooledBuffers all` fills Netty's pool for 75 seconds. `PooledBuffers few` then keeps only one buffer in each chunk, and uses the free room.
 * `PooledBuffers cache` also tries to allocate buffers outside the pool, as Pravega's cache does.
 */
public class PooledBuffers {
    private static final int BYTES = 256 << 10;

    public static void main(String[] arguments) throws InterruptedException {
        PooledByteBufAllocator pool = PooledByteBufAllocator.DEFAULT;
        List<ByteBuf> buffers = new ArrayList<>();
        try {
            while (true) buffers.add(pool.directBuffer(BYTES));
        } catch (OutOfMemoryError exhausted) {
            System.out.println("the pool has " + pool.metric().usedDirectMemory() + " bytes");
        }
        boolean keepsFew = !arguments[0].equals("all");
        for (int index = 0; keepsFew && index < buffers.size(); index++) {
            if (index % (pool.metric().chunkSize() / BYTES) != 0) buffers.get(index).release();
        }
        for (int second = 0; second < 75; second++) {
            if (keepsFew) pool.directBuffer(BYTES).release();
            try {
                if (arguments[0].equals("cache")) buffers.add(UnpooledByteBufAllocator.DEFAULT.directBuffer(2 << 20));
            } catch (OutOfMemoryError exhausted) {
                System.out.println("the cache cannot grow");
            }
            Thread.sleep(1000);
        }
        System.exit(0);
    }
}
