import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.pravega.client.ClientConfig;
import io.pravega.client.control.impl.ControllerImpl;
import io.pravega.client.control.impl.ControllerImplConfig;
import java.security.KeyStore;
import java.util.concurrent.Executors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.bookkeeper.proto.DataFormats.LedgerMetadataFormat.DigestType;
import org.apache.bookkeeper.proto.checksum.DigestManager;

/** Loads the parts of the image pravega-java17 that depend on the architecture or on the JDK, and prints the architecture. */
public class NativeLibraries {
    public static void main(String[] arguments) throws Exception {
        io.netty.channel.epoll.Epoll.ensureAvailability();
        io.netty.handler.ssl.OpenSsl.ensureAvailability();
        io.grpc.netty.shaded.io.netty.channel.epoll.Epoll.ensureAvailability();
        io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl.ensureAvailability();
        org.xerial.snappy.Snappy.compress("event");
        for (var type : new DigestType[] {DigestType.CRC32C, DigestType.CRC32}) {
            DigestManager.instantiate(1, new byte[0], type, PooledByteBufAllocator.DEFAULT, false)
                .computeDigestAndPackageForSending(0, 0, 8, Unpooled.directBuffer().writeLong(7));
        }
        // Newer versions of gRPC reject this scheme. The constructor does not connect.
        var config = ClientConfig.builder().controllerURI(java.net.URI.create("tls://localhost:9090")).build();
        new ControllerImpl(ControllerImplConfig.builder().clientConfig(config).build(), Executors.newScheduledThreadPool(0)).close();
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init((KeyStore) null);
        if (((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers().length < 50) {
            throw new IllegalStateException("Java does not trust the public certificate authorities");
        }
        System.out.println("loaded on " + System.getProperty("os.arch"));
    }
}
