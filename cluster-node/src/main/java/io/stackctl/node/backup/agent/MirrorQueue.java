package io.stackctl.node.backup.agent;

import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The backups that have or need a mirror. Each waits only for earlier ones, so no two wait for each other. */
final class MirrorQueue {
    private final List<Entry> entries = new ArrayList<>();

    synchronized Entry enter() {
        var entry = new Entry();
        entries.add(entry);
        return entry;
    }

    final class Entry implements AutoCloseable {
        boolean isFirst() {
            synchronized (MirrorQueue.this) {
                return entries.getFirst().equals(this);
            }
        }

        /** Returns when the earlier backups have released their mirrors, or after the timeout. */
        void awaitEarlier(Duration timeout) throws InterruptedException {
            var deadline = Deadline.after(timeout);
            synchronized (MirrorQueue.this) {
                var _ = deadline.await(MirrorQueue.this, this::isFirst);
            }
        }

        @Override
        public void close() {
            synchronized (MirrorQueue.this) {
                entries.remove(this);
                MirrorQueue.this.notifyAll();
            }
        }
    }
}
