package io.stackctl.node.backup.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
            long deadline = System.nanoTime() + timeout.toNanos();
            synchronized (MirrorQueue.this) {
                while (!isFirst() && deadline - System.nanoTime() > 0) {
                    TimeUnit.NANOSECONDS.timedWait(MirrorQueue.this, deadline - System.nanoTime());
                }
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
