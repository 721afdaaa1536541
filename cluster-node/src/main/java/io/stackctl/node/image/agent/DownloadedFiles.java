package io.stackctl.node.image.agent;

import io.grpc.Channel;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.store.blob.BlobRefusal;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.spec.StoredReference;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Downloads the layers of large project files to the node's disk, where they stay encrypted. */
public final class DownloadedFiles implements Images.Loader, AutoCloseable {
    private final NodeId node;
    private final Supplier<? extends Channel> manager;
    private final BlobStore store;
    private final Set<Thread> loadingThreads = ConcurrentHashMap.newKeySet();

    /**
     * Serializes layer downloads: two versions of an uploaded file can share layers, and only one thread may write a
     * layer at a time.
     */
    private final ReentrantLock writeLock = new ReentrantLock(true);

    public DownloadedFiles(NodeId node, Supplier<? extends Channel> manager, BlobStore store) {
        this.node = node;
        this.manager = manager;
        this.store = store;
    }

    @Override
    public void load(StoredReference reference) throws RuntimeFailure, InterruptedException {
        loadingThreads.add(Thread.currentThread());
        try {
            var download = new ImageDownload(manager, node, reference.text());
            for (var layer : download.describe().layers()) {
                writeLock.lockInterruptibly();
                try {
                    if (!isIntact(layer)) {
                        fetch(download, layer);
                    }
                } finally {
                    writeLock.unlock();
                }
            }
        } catch (IOException failure) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, String.valueOf(failure.getMessage()));
        } finally {
            loadingThreads.remove(Thread.currentThread());
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted, and reading a file does not yield.
    private boolean isIntact(StoredImage.Blob layer) throws IOException, InterruptedException {
        try {
            return store.size(layer.digest()).isPresent()
                    && store.read(layer.digest(), 0, (_, _) -> {
                        Thread.yield();
                        return true;
                    });
        } catch (BlobRefusal _) {
            return false;
        }
    }

    private void fetch(ImageDownload download, StoredImage.Blob layer)
            throws IOException, RuntimeFailure, InterruptedException {
        store.discard(layer.digest());
        try (var writer = store.write(layer.digest(), 0, layer.size())) {
            download.copy(layer, new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    writer.write(new byte[] {(byte) value});
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    writer.write(Arrays.copyOfRange(bytes, offset, offset + length));
                }
            });
            writer.finish();
        }
    }

    @Override
    public void close() {
        loadingThreads.forEach(Thread::interrupt);
    }
}
