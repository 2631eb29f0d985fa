package io.pravega.storage.filesystem;

import io.pravega.segmentstore.storage.SegmentHandle;
import io.pravega.segmentstore.storage.SegmentRollingPolicy;
import io.pravega.segmentstore.storage.chunklayer.AbstractTaskQueueManager;
import io.pravega.segmentstore.storage.chunklayer.ChunkHandle;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorageException;
import io.pravega.segmentstore.storage.chunklayer.ChunkedSegmentStorage;
import io.pravega.segmentstore.storage.chunklayer.ChunkedSegmentStorageConfig;
import io.pravega.segmentstore.storage.chunklayer.GarbageCollector;
import io.pravega.segmentstore.storage.chunklayer.SnapshotInfo;
import io.pravega.segmentstore.storage.chunklayer.SnapshotInfoStore;
import io.pravega.segmentstore.storage.metadata.ChunkMetadata;
import io.pravega.segmentstore.storage.metadata.MetadataTransaction;
import io.pravega.segmentstore.storage.metadata.SegmentMetadata;
import io.pravega.segmentstore.storage.mocks.InMemoryMetadataStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * `Recoveries DIRECTORY SEEDS [lost-replies]` prints the metadata and the bytes that each new owner of a segment container recovers from a
 * file system. With `lost-replies`, some writes to the journal fail after they were stored, and one successor recovers.
 *
 * All owners run on one thread, so a seed decides the result. An owner can stop before any write. It is then dead, or it is stale and
 * continues while later owners read the journals.
 */
public class Recoveries {
    static final int OWNERS = 6;
    static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    final Path root;
    final Random random;
    final ChunkedSegmentStorageConfig config;
    final List<Owner> stale = new ArrayList<>();
    SnapshotInfo snapshot;
    long epoch;
    boolean losesReplies;

    Recoveries(Path root, int seed) {
        this.root = root;
        random = new Random(seed * 7919L);
        config = ChunkedSegmentStorageConfig.DEFAULT_CONFIG.toBuilder().appendEnabled(random.nextBoolean())
                .maxJournalUpdatesPerSnapshot(1 + random.nextInt(12)).storageMetadataRollingPolicy(new SegmentRollingPolicy(64)).build();
    }

    class Owner extends FileSystemWrapper {
        final long own = epoch;
        final Random choices = new Random(random.nextLong());
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1) {
            @Override
            public void execute(Runnable task) {
                if (Thread.currentThread().getName().equals("main")) tasks.add(task);
            }
        };
        final ChunkedSegmentStorage storage;
        CompletableFuture<?> current;
        int writesLeft;
        int interruptions = 12;  // A recovery would follow a stale owner that never stops.
        boolean isDead;
        boolean losesReply;

        Owner() throws Exception {
            var settings = FileSystemStorageConfig.builder().with(FileSystemStorageConfig.ROOT, root.toString()).build();
            // The agent takes a subclass for a plugin, and skips no epochs on it.
            var files = !losesReplies ? new FileSystemChunkStorage(settings, this, executor) : new FileSystemChunkStorage(settings, this, executor) {
                @Override
                protected int doWrite(ChunkHandle chunk, long offset, int length, InputStream data) throws ChunkStorageException {
                    int written = super.doWrite(chunk, offset, length, data);
                    boolean isJournal = chunk.getChunkName().matches(".*_sysjournal.*file\\d+");
                    if (losesReply && isJournal) throw new IllegalStateException("the reply is lost");
                    return written;
                }
            };
            storage = new ChunkedSegmentStorage(0, files, new InMemoryMetadataStore(config, executor), executor, config);
            storage.initialize(own);
            // The log of the container fences these two, but nothing fences a stale owner's files.
            var snapshots = new SnapshotInfoStore(0, info -> {
                if (own != epoch) return CompletableFuture.failedFuture(new IOException("fenced"));
                snapshot = info;
                return DONE;
            }, () -> CompletableFuture.completedFuture(snapshot));
            current = storage.bootstrap(snapshots, new AbstractTaskQueueManager<>() {
                public CompletableFuture<Void> addQueue(String name, Boolean ignored) { return DONE; }
                public void close() { }
                public CompletableFuture<Void> addTask(String name, GarbageCollector.TaskInfo task) {
                    if (own == epoch && task.getName().contains("_sysjournal")) root.resolve(task.getName()).toFile().delete();
                    return DONE;
                }
            }).thenCompose(done -> storage.finishBootstrap());
        }

        /** A file exists before its content, so a dead owner can leave an empty one. */
        @Override
        FileChannel getFileChannel(Path path, StandardOpenOption option) throws IOException {
            if (option == StandardOpenOption.WRITE && --writesLeft == 0 && own == epoch && choices.nextInt(4) == 0) isDead = true;
            if (isDead) throw new IOException("killed");
            return super.getFileChannel(path, option);
        }

        @Override
        long getFileSize(Path path) throws IOException {
            boolean findsJournal = path.toString().contains("_sysjournal") && Files.exists(path);
            boolean isRecovering = own == epoch && !current.isDone();
            if (findsJournal && isRecovering && interruptions-- > 0) stale.forEach(owner -> owner.work(owner.choices.nextInt(3)));
            return super.getFileSize(path);
        }

        /** Returns whether the future is complete. */
        boolean runUntil(CompletableFuture<?> future) {
            while (!future.isDone() && writesLeft > 0 && !isDead) tasks.remove().run();
            return future.isDone();
        }

        <T> T await(CompletableFuture<T> future) {
            writesLeft = Integer.MAX_VALUE;
            runUntil(future);
            return future.join();
        }

        void work(int writes) {
            writesLeft = writes;
            while (runUntil(current) && !current.isCompletedExceptionally()) current = change();
        }

        CompletableFuture<?> change() {
            String name = storage.getSystemJournal().getSystemSegments()[choices.nextInt(4)];
            byte[] data = new byte[1 + choices.nextInt(100)];
            choices.nextBytes(data);
            boolean truncates = choices.nextInt(6) == 0;
            return storage.openWrite(name).thenCompose(segment -> storage.getStreamSegmentInfo(name, null).thenCompose(info -> truncates
                    ? storage.truncate(segment, (info.getStartOffset() + info.getLength()) / 2, null)
                    : storage.write(segment, info.getLength(), new ByteArrayInputStream(data), data.length, null)));
        }

        /** Repeats the write until it is acknowledged, as the writer of a segment container does. */
        void appendWithLostReplies() {
            String name = storage.getSystemJournal().getSystemSegments()[choices.nextInt(4)];
            byte[] data = new byte[1 + choices.nextInt(100)];
            choices.nextBytes(data);
            SegmentHandle segment = await(storage.openWrite(name));
            long length = await(storage.getStreamSegmentInfo(name, null)).getLength();
            boolean isAcknowledged = false;
            while (!isAcknowledged) {
                losesReply = choices.nextInt(3) == 0;
                CompletableFuture<Void> write = storage.write(segment, length, new ByteArrayInputStream(data), data.length, null);
                isAcknowledged = await(losesReply ? write.handle((done, failure) -> failure == null) : write.thenApply(done -> true));
            }
        }

        /** The name of a chunk ends with a random UUID. */
        String recovered() {
            StringBuilder out = new StringBuilder();
            try (MetadataTransaction transaction = storage.getMetadataStore().beginTransaction(true, storage.getSystemJournal().getSystemSegments())) {
                for (String name : storage.getSystemJournal().getSystemSegments()) {
                    SegmentMetadata segment = (SegmentMetadata) await(transaction.get(name));
                    out.append(segment);
                    for (String next = segment.getFirstChunk(); next != null;) {
                        ChunkMetadata chunk = (ChunkMetadata) await(transaction.get(next));
                        out.append(chunk);
                        next = chunk.getNextChunk();
                    }
                    byte[] data = new byte[(int) (segment.getLength() - segment.getStartOffset())];
                    SegmentHandle handle = await(storage.openRead(name));
                    if (data.length > 0) await(storage.read(handle, segment.getStartOffset(), data, 0, data.length, null));
                    out.append(" bytes=").append(data.length).append('/').append(Arrays.hashCode(data));
                }
            }
            return out.toString().replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{27}", "UUID");
        }
    }

    void run(int seed) throws Exception {
        List<Owner> owners = new ArrayList<>();
        for (int number = 0; number < OWNERS; number++) {
            epoch += random.nextInt(3) == 0 ? 1 : 1 + random.nextInt(40);
            Owner owner = new Owner();
            owners.add(owner);
            // Some owners stop before their first journal, or during it.
            owner.writesLeft = random.nextInt(4) == 0 ? random.nextInt(2) : Integer.MAX_VALUE;
            if (owner.runUntil(owner.current)) {
                String result;
                try {
                    owner.current.join();
                    result = owner.recovered();
                } catch (CompletionException failure) {
                    result = "failed with " + failure.getCause().getClass();
                }
                System.out.printf("seed %d, epoch %d, %d stale: %s%n", seed, epoch, stale.stream().filter(one -> !one.isDead).count(), result);
                owner.work(random.nextInt(3) == 0 ? random.nextInt(3) : random.nextInt(40));
            }
            stale.removeIf(one -> random.nextBoolean());
            if (random.nextInt(3) > 0) stale.add(owner);
        }
        owners.forEach(owner -> owner.executor.shutdownNow());
    }

    void runWithLostReplies(int seed) throws Exception {
        losesReplies = true;
        epoch++;
        Owner first = new Owner();
        first.await(first.current);
        for (int writes = 1 + random.nextInt(16); writes > 0; writes--) first.appendWithLostReplies();
        System.out.printf("seed %d, written: %s%n", seed, first.recovered());
        epoch++;
        Owner second = new Owner();
        Throwable failure = second.await(second.current.handle((done, error) -> error));
        System.out.printf("seed %d, recovered: %s%n", seed, failure == null ? second.recovered() : failure);
        List.of(first, second).forEach(owner -> owner.executor.shutdownNow());
    }

    public static void main(String[] arguments) {
        try {
            for (int seed = 0; seed < Integer.parseInt(arguments[1]); seed++) {
                Recoveries recoveries = new Recoveries(Path.of(arguments[0], "seed" + seed), seed);
                if (arguments.length > 2) recoveries.runWithLostReplies(seed);
                else recoveries.run(seed);
            }
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
