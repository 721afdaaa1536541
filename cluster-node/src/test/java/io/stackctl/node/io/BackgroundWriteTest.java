package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class BackgroundWriteTest {
    private final BackgroundWrite writes = new BackgroundWrite();
    private final LinkedBlockingQueue<String> written = new LinkedBlockingQueue<>();

    @Test
    void onlyTheNewestWriteFollowsAStall() throws Exception {
        var disk = new Semaphore(0);
        writes.submit(disk::acquireUninterruptibly);
        Await.until("the write stalls", disk::hasQueuedThreads);
        writes.submit(() -> written.add("older"));
        writes.submit(() -> written.add("newer"));
        disk.release();
        assertThat(written.take()).isEqualTo("newer");
    }

    @Test
    void aFailedWriteBlocksNoLaterOne() throws Exception {
        writes.submit(() -> {
            throw new IllegalStateException("planted");
        });
        writes.submit(() -> written.add("later"));
        Await.until("the later write has run", () -> written.contains("later"));
    }
}
