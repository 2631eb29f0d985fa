import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** `Buffers SECONDS...` takes all direct memory for each of these times, and frees it for 8 seconds in between. It catches every error. */
public class Buffers {
    public static void main(String[] arguments) throws InterruptedException {
        List<ByteBuffer> buffers = new ArrayList<>();
        for (String seconds : arguments) {
            try {
                while (true) buffers.add(ByteBuffer.allocateDirect(1 << 20));
            } catch (OutOfMemoryError exhausted) {
                Thread.sleep(Long.parseLong(seconds) * 1000);
            }
            buffers.clear();
            Thread.sleep(8000);
        }
    }
}
