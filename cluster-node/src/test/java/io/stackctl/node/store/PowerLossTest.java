package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates power failures. A killed process leaves its writes in the kernel's cache, which hides a missing sync. The
 * store therefore runs on a file system image, and the test checks a copy of the image, which holds only synced data.
 * The power fails during its writes.
 * {@code -Dstore.powerlosses=50} sets the number of rounds.
 */
@Tag("store")
class PowerLossTest {
    private static final int LOSSES = Integer.getInteger("store.powerlosses", 4);

    @TempDir
    private Path directory;

    /** The last write acknowledged before the power failure, and what was found on the copy of the disk. */
    private record Loss(long acknowledged, String found) {
        boolean lost() {
            return !found.startsWith("found ") || Long.parseLong(found.substring("found ".length())) < acknowledged;
        }
    }

    private Loss lose(int round, int snapshotEvery, int lines, RaftStore.Sync sync) throws Exception {
        try (var mounts = new Mounts(directory)) {
            var disk = mounts.image("disk" + round, 96);
            var running = mounts.image(disk, "running" + round);
            var writer = Writer.start(running.resolve("raft"), snapshotEvery, sync, true);
            writer.awaitLines(lines);
            var neighbor = Thread.ofPlatform().start(() -> appendAndSync(running.resolve("neighbor")));
            LockSupport.parkNanos(new Random(round).nextInt(200) * 1_000_000L);
            mounts.cutPower(running);
            writer.kill();
            neighbor.join();
            var left = mounts.image(mounts.copyOf(disk, "copy" + round), "left" + round);
            var looker = Writer.start(left.resolve("raft"), snapshotEvery, RaftStore.Sync.ALL, false);
            var found = looker.awaitFirstLine();
            looker.kill();
            return new Loss(writer.acknowledged(), found);
        }
    }

    @Test
    void nothingAcknowledgedIsLostWithThePower() throws Exception {
        for (int round = 1; round <= LOSSES; round++) {
            var loss = lose(round, round % 2 == 0 ? 7 : 1_000_000, 1 + 20 * (round % 4), RaftStore.Sync.ALL);
            assertThat(loss.lost()).as("round %d: %s", round, loss).isFalse();
        }
    }

    /** Validates the test itself: it must catch a store that does not sync. */
    @Test
    void aStoreThatDoesNotSyncItsLogIsCaught() throws Exception {
        var loss = lose(1, 1_000_000, 40, RaftStore.Sync.NOT_THE_LOG);
        assertThat(loss.lost()).as("%s", loss).isTrue();
    }

    /** These syncs can commit the length of the store's log before its data. */
    private static void appendAndSync(Path file) {
        try {
            while (true) {
                Files.write(
                        file,
                        new byte[100],
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND,
                        StandardOpenOption.SYNC);
            }
        } catch (IOException _) {
            // The power has failed.
        }
    }
}
