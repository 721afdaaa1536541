package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.store.transport.PeerChannels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/*
 * The nodes have applied the changes that the log has lost, and refuse an older state. A transaction advances the revision
 * only by one, so the state is replaced by a snapshot that lies beyond the log's end. Raft then discards the log, as it
 * does on a follower that has received a snapshot.
 */
/** Lets the only voter continue after its log has lost acknowledged entries. Any other voter gets them back. */
public final class ShortenedLog {
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(10);

    private ShortenedLog() {}

    /**
     * Replaces the state by its successor, if the log has lost entries and this is its only voter. Call this before the
     * store starts. The next call repeats an interrupted one.
     *
     * @return whether the state was replaced
     */
    public static boolean continueAlone(
            Path directory, DataKeys keys, Peer self, FatalExit fatal, UnaryOperator<ClusterState> successor)
            throws StoreException {
        // Opening the log erases the evidence of the loss, so a file preserves it.
        Path marker = directory.resolve("log-shortened");
        try {
            if (Files.notExists(marker)) {
                if (new AcknowledgedLength(directory.resolve("log")).missingBytes() == 0) {
                    return false;
                }
                DurableFiles.replace(marker, new byte[0]);
            }
            boolean replaced = replaceState(directory, keys, self, fatal, successor);
            Files.delete(marker);
            DurableFiles.syncDirectory(directory);
            return replaced;
        } catch (IOException failure) {
            throw new StoreException("cannot repair the Raft log in " + directory + ": " + failure, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StoreException("the repair of the Raft log in " + directory + " was interrupted", interrupted);
        }
    }

    private static boolean replaceState(
            Path directory, DataKeys keys, Peer self, FatalExit fatal, UnaryOperator<ClusterState> successor)
            throws StoreException, IOException, InterruptedException {
        ClusterState state;
        long lastIndex;
        Long term;
        try (var store = RaftStore.forJoiningManager(directory, keys, self, PeerChannels.NONE, fatal)) {
            var election = new Election(new ArrayBlockingQueue<>(1));
            store.start(election);
            if (!store.quorum().orElseThrow().possibleVoters().equals(List.of(self))) {
                return false;
            }
            term = election.terms().poll(REPLAY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (term == null) {
                throw new IOException("the log was not replayed within " + REPLAY_TIMEOUT.toMinutes() + " minutes");
            }
            state = store.state();
            lastIndex = store.lastIndex();
        }
        try (var data = RaftDirectory.open(directory, self, keys)) {
            RestoredLog.writeSnapshot(data, self, successor.apply(state), lastIndex + 1, term);
        }
        return true;
    }

    /** Receives the term in which the voter leads, which means that it has applied its whole log. */
    private record Election(BlockingQueue<Long> terms) implements Store.Listener {
        @Override
        public void leaderStart(long term) {
            var _ = terms.offer(term);
        }

        @Override
        public void leaderStop() {}

        @Override
        public void applied(ClusterState before, ClusterState after, Transaction transaction) {}

        @Override
        public void restored(ClusterState state) {}
    }
}
