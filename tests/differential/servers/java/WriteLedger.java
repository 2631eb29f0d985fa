import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;

/** Usage: WriteLedger METADATA_URI ENSEMBLE_SIZE QUORUM_SIZE. Writes a closed ledger with ten entries and the password CANARY. */
public class WriteLedger {
    public static void main(String[] args) throws Exception {
        int quorum = Integer.parseInt(args[2]);
        BookKeeper client = new BookKeeper(new ClientConfiguration().setMetadataServiceUri(args[0]));
        try (LedgerHandle ledger = client.createLedger(Integer.parseInt(args[1]), quorum, quorum, BookKeeper.DigestType.CRC32, "CANARY".getBytes())) {
            for (int i = 0; i < 10; i++) {
                ledger.addEntry(new byte[100]);
            }
        }
        System.exit(0);
    }
}
