package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.store.transport.PeerChannels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A manager whose storage has lost acknowledged records refuses to start, and starts after the command that it names. */
@Tag("store")
class LostLogRecordsTest {
    private static final int WRITES = 100;
    private static final byte[] CONTENT = "x".repeat(1_000).getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void aSoleManagerContinuesWithTheIntactRecords() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(WRITES, CONTENT);

            loseRecordsAndFollowTheRemedy(group, group.awaitLeader());

            group.write(1);
            assertThat(Writes.last(group.awaitAgreement())).isBetween(20L, 33L);
        }
    }

    @Test
    void aSoleManagerContinuesFromTheSuccessorOfItsIntactState() throws Exception {
        var self = new Peer(new NodeId("only"), 1);
        lead(self, 20);
        Path log = WriteAheadLog.newest(directory.resolve("log")).orElseThrow();
        long intact = Files.size(log);
        byte[] written = Files.readAllBytes(log);
        assertThat(continueAlone(self)).as("a complete log").isFalse();
        Files.write(log, Arrays.copyOf(written, (int) intact / 2));

        assertThat(continueAlone(self)).isTrue();

        var continued = lead(self, 1);
        assertThat(continued.revision().value()).isBetween(1_002L, 1_019L);
        assertThat(continueAlone(self)).as("a second start").isFalse();
        assertThat(lead(self, 1).revision()).isEqualTo(continued.revision().next());
    }

    private boolean continueAlone(Peer self) throws StoreException {
        return ShortenedLog.continueAlone(
                directory,
                DataKeys.load(directory),
                self,
                new Recorder(),
                state -> state.restoredAs(new Revision(state.revision().value() + 1_000), state.at()));
    }

    private ClusterState lead(Peer self, int writes) throws Exception {
        var recorder = new Recorder();
        try (var store =
                RaftStore.forNewCluster(directory, DataKeys.load(directory), self, PeerChannels.NONE, recorder)) {
            store.start(recorder);
            long term = recorder.awaitTerm();
            for (int i = 0; i < writes; i++) {
                assertThat(store.propose(Writes.next(store.state()), term)).isInstanceOf(ProposalOutcome.Applied.class);
            }
            assertThat(recorder.fatal).isEmpty();
            return store.state();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void oneOfSeveralManagersGetsTheRecordsBack(int managers) throws Exception {
        try (var group = new RaftGroup(directory, managers, SnapshotRule.DEFAULT)) {
            group.write(WRITES);
            group.awaitAgreement();

            loseRecordsAndFollowTheRemedy(group, group.awaitLeader());

            group.write(1);
            var state = group.awaitAgreement();
            assertThat(Writes.last(state)).isEqualTo(WRITES + 1);
            assertThat(Writes.wrong(state)).isEmpty();
        }
    }

    private void loseRecordsAndFollowTheRemedy(RaftGroup group, RaftGroup.Member member) throws Exception {
        group.stop(member);
        Path log = WriteAheadLog.newest(directory.resolve(member.peer().toString(), "log"))
                .orElseThrow();
        byte[] damaged = Files.readAllBytes(log);
        Arrays.fill(damaged, 32_768, damaged.length, (byte) 0);
        Files.write(log, damaged);

        var refusal = catchThrowableOfType(StoreException.class, () -> group.back(member.peer(), member.disk()));

        group.network.stopServing(member.peer().node());
        assertThat(refusal).hasMessageContainingAll("other managers", "only manager");
        var command = Pattern.compile("`(truncate .*?)`").matcher(String.valueOf(refusal.getMessage()));
        assertThat(command.find()).isTrue();
        assertThat(new ProcessBuilder("sh", "-c", command.group(1)).start().waitFor())
                .isZero();
        group.back(member.peer(), member.disk());
    }
}
