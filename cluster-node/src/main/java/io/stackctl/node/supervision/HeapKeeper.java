package io.stackctl.node.supervision;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap close to the size of the live data. The JVM's serial collector lets the heap grow to its maximum
 * before a full collection, and only then returns memory to the operating system. This class triggers a full collection
 * whenever the heap has doubled, so pauses become rarer in proportion as they become longer.
 */
public final class HeapKeeper {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final long MIN_GROWTH_BYTES = 48L << 20;

    private final Runtime runtime = Runtime.getRuntime();
    /** The heap size after the last collection, including free space. */
    private long baselineBytes;

    public void start() {
        Thread.ofVirtual().name("heap-keeper").start(this::run);
    }

    private void run() {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
                if (runtime.totalMemory() - baselineBytes > Math.max(MIN_GROWTH_BYTES, baselineBytes)) {
                    System.gc();
                    baselineBytes = runtime.totalMemory();
                }
            }
        } catch (InterruptedException _) {
            // The process is exiting.
        }
    }
}
