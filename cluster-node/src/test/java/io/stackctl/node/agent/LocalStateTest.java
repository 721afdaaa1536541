package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.ViewGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStateTest {
    private static final NodeId NODE = LargeCluster.nodeId(0);
    private static final Serving IN = new Serving.InRotation(new Revision(1));
    private static final LargeCluster SMALL = new LargeCluster(3, 1, 4, 2, 2);

    private final Path file;
    private final Path journal;
    private final LocalState disk;

    LocalStateTest(@TempDir Path directory) {
        file = directory.resolve("agent/assignment");
        journal = directory.resolve("agent/assignment.changes");
        disk = new LocalState(file);
    }

    /** Returns the node's initial state, followed by its state after each task replacement. */
    private static List<LocalState.SavedState> history(LargeCluster cluster, int changes) {
        var nodeStates = DesiredNodeStates.of(cluster.state());
        var all = new ArrayList<>(List.of(kept(nodeStates.desiredState(NODE))));
        for (int number = 0; number < changes; number++) {
            int service = number % cluster.services();
            int attempt = number / cluster.services();
            List<Change> change = List.of(
                    new Change.PutTask(cluster.task(service, 0, attempt + 1, IN)),
                    new Change.RemoveTask(cluster.task(service, 0, attempt, IN).key()));
            var state = nodeStates.state();
            nodeStates = nodeStates.next(
                    state.with(change).restoredAs(state.revision().next(), Instant.EPOCH), change, ViewGuard.NONE);
            all.add(kept(nodeStates.desiredState(NODE)));
        }
        return all;
    }

    private static LocalState.SavedState kept(DesiredNodeState nodeState) {
        var statuses = new TreeMap<TaskKey, Status>();
        nodeState
                .tasks()
                .keySet()
                .forEach(key -> statuses.put(key, Status.of(Phase.RUNNING, Instant.EPOCH, "started")));
        return new LocalState.SavedState(nodeState, statuses);
    }

    private void write(List<LocalState.SavedState> states) throws IOException {
        for (var state : states) {
            disk.write(state.nodeState(), state.statuses());
        }
    }

    private LocalState.SavedState afterRestart() throws IOException {
        return new LocalState(file).read(NODE).orElseThrow();
    }

    @Test
    void aDaemonThatIsKilledFindsWhatItWroteLast() throws IOException {
        for (var state : history(SMALL, 12)) {
            write(List.of(state));
            assertThat(afterRestart()).isEqualTo(state);
        }
        assertThat(Files.getAttribute(journal, "unix:mode")).isEqualTo(0100600);
    }

    @Test
    void aRestartedDaemonFindsThePortsAndHealthResultsOfItsTasks() throws IOException {
        DesiredNodeState nodeState = history(SMALL, 0).getFirst().nodeState();
        TaskKey key = nodeState.tasks().keySet().iterator().next();
        for (int port : List.of(80, 81)) {
            var ports =
                    new ListeningPorts(List.of(port), List.of(), List.of(), List.of(port), List.of(), List.of(), false);
            Status status = Status.of(Phase.STARTING, Instant.EPOCH, "starting")
                    .withPhase(
                            port == 80 ? Phase.STARTING : Phase.RUNNING, Instant.EPOCH, TaskActivity.routine("started"))
                    .withPorts(ports)
                    .withHealth(HealthResults.PASSED);

            disk.write(nodeState, Map.of(key, status));

            assertThat(afterRestart().statuses()).containsEntry(key, status);
        }
    }

    @Test
    void oneChangeWritesLittleHoweverLargeTheClusterIs() throws IOException {
        var states = history(new LargeCluster(5, 1, 200, 10, 20), 1);
        write(states.subList(0, 1));
        var whole = Files.readAllBytes(file);

        write(states.subList(1, 2));

        assertThat(whole).hasSizeGreaterThan(100_000);
        assertThat(file).hasBinaryContent(whole);
        assertThat(Files.size(journal)).isLessThan(1_000);
        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void aJournalThatLostItsEndOrIsDamagedGivesAnEarlierStateWhole() throws IOException {
        var states = history(SMALL, 3);
        write(states);
        var all = Files.readAllBytes(journal);
        var found = new ArrayList<LocalState.SavedState>();

        for (int length = 0; length < all.length; length += 7) {
            Files.write(journal, Arrays.copyOf(all, length));
            var cut = afterRestart();
            var damaged = all.clone();
            damaged[length] ^= (byte) 0x80;
            Files.write(journal, damaged);
            assertThat(afterRestart()).isEqualTo(cut);
            found.add(cut);
        }

        assertThat(found.stream().distinct()).containsExactlyElementsOf(states.subList(0, 3));
    }

    /** A crash may leave such a journal behind, and so may a version without journal support. */
    @Test
    void theJournalOfAnotherFileIsNotRead() throws IOException {
        var states = history(SMALL, 5);
        write(states.subList(0, 3));
        var left = Files.readAllBytes(journal);

        new LocalState(file)
                .write(states.getLast().nodeState(), states.getLast().statuses());
        Files.write(journal, left);

        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void afterCompactionTheFileAloneHoldsAll() throws IOException {
        var states = history(SMALL, 4);
        write(states.subList(0, 4));

        disk.compact();

        assertThat(journal).doesNotExist();
        assertThat(afterRestart()).isEqualTo(states.get(3));
        write(states.subList(4, 5));
        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void aCompactionThatFailedIsDoneByTheNext() throws IOException {
        var states = history(SMALL, 1);
        write(states);
        var obstacle = Files.createDirectories(file.resolveSibling("assignment.new/full"));
        assertThatThrownBy(disk::compact).isInstanceOf(IOException.class);
        assertThat(afterRestart()).isEqualTo(states.getLast());
        Files.delete(obstacle);

        disk.compact();

        assertThat(journal).doesNotExist();
        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void theJournalOfAnEarlierLifeIsCompactedToo() throws IOException {
        var states = history(SMALL, 2);
        write(states);
        var next = new LocalState(file);
        assertThat(next.read(NODE)).isPresent();
        assertThat(journal).exists();

        next.compact();

        assertThat(journal).doesNotExist();
        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void aJournalDoesNotGrowWithoutEnd() throws IOException {
        var states = history(SMALL, 1);
        write(states.subList(0, 1));
        for (int change = 1; change <= AgentLimits.MAX_JOURNAL_ENTRIES; change++) {
            write(List.of(states.get(change % 2)));
        }
        assertThat(journal).exists();

        write(states.subList(1, 2));

        assertThat(journal).doesNotExist();
        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void thePoorerNodeStateOfAnOlderManagerIsKeptAsItIs() throws IOException {
        var rich = history(SMALL, 0).getFirst();
        var nodeState = rich.nodeState();
        var poor = kept(new DesiredNodeState(
                nodeState.revision().next(), NODE, nodeState.tasks(), new TreeMap<>(), new TreeMap<>(), List.of()));

        write(List.of(rich, poor));

        assertThat(nodeState.transit()).isPresent();
        assertThat(afterRestart()).isEqualTo(poor);
    }

    @Test
    void noChangeIsLostAfterOneThatCouldNotBeWritten() throws IOException {
        var states = history(SMALL, 3);
        write(states.subList(0, 2));
        Files.delete(journal);
        Files.createDirectory(journal);
        assertThatThrownBy(() -> write(states.subList(2, 3))).isInstanceOf(IOException.class);
        Files.delete(journal);

        write(states.subList(3, 4));

        assertThat(afterRestart()).isEqualTo(states.getLast());
    }

    @Test
    void thePrecedenceOfTheLastChangeHoldsAfterARestart() throws IOException {
        var states = history(SMALL, 1);
        write(states.subList(0, 1));
        assertThat(disk.acceptPrecedence(10_000_000)).isTrue();
        write(states.subList(1, 2));

        var next = new LocalState(file);
        assertThat(next.read(NODE)).isPresent();

        assertThat(next.acceptPrecedence(9_999_999)).isFalse();
    }
}
