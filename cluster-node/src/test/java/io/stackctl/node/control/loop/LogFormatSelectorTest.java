package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.RequestId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.request.NodeRequests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With managers of mixed versions, the Raft log uses a format that the oldest manager supports. */
class LogFormatSelectorTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    private static Node node(String id, Node.Role role, int formats) {
        var node = NodeBuilder.node(id, 1L << 30, NOW).with(role, NOW);
        var output = node.description();
        return node.with(
                new Node.Description(
                        output.hostname(),
                        output.platform(),
                        output.nanoCpus(),
                        output.memoryBytes(),
                        output.generic(),
                        formats,
                        output.engine()),
                NOW);
    }

    private static ClusterState state(int written, String managers, int worker) {
        var usual = ClusterSettings.INITIAL;
        var settings = new ClusterSettings(
                Optional.of(new ClusterId("c1")),
                written,
                usual.taskHistory(),
                usual.addressPools(),
                usual.poolPrefix(),
                usual.lastSubnet(),
                usual.nodeDownAfter(),
                usual.contentKey());
        var changes = new ArrayList<Change>(List.of(new Change.PutSettings(settings)));
        for (var formats : managers.split(" ", -1)) {
            changes.add(new Change.PutNode(node("m" + changes.size(), Node.Role.MANAGER, Integer.parseInt(formats))));
        }
        changes.add(new Change.PutNode(node("w1", Node.Role.WORKER, worker)));
        return ClusterState.EMPTY.with(changes);
    }

    @ParameterizedTest(name = "{0}: written {1}, managers read {2}, a worker {3}: {4}")
    @CsvSource({
        "nothing new, 1, 1 1 1, 1, 1",
        "one is upgraded, 1, 2 1 1, 1, 1",
        "two are upgraded, 1, 2 2 1, 2, 1",
        "all are upgraded, 1, 2 2 2, 1, 2",
        "two steps at once, 1, 3 3 2, 1, 2",
        "it never goes back, 2, 2 1 1, 1, 2",
        "a manager that said nothing yet, 1, 2 2 0, 2, 1",
    })
    void theLogIsWrittenInWhatEveryManagerReads(String name, int written, String managers, int worker, int expected) {
        var before = state(written, managers, worker);
        assertThat(before.with(LogFormatSelector.changes(before)).settings().format())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 14", "13, 14", "14, 14", "15, 15"})
    void aDeadManagerDoesNotHoldTheFormatBelowTheMinimum(int written, int expected) {
        var before = state(written, "14 14 " + written, 14);

        assertThat(before.with(LogFormatSelector.raiseToMinimum(before))
                        .settings()
                        .format())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, true", "7, false", "12, false"})
    void tasksWaitForTheirVolumesUnlessTheOperatorMayHaveChosenOtherwise(int written, boolean waits) {
        var before = state(written, "14", 14);

        assertThat(before.with(LogFormatSelector.raiseToMinimum(before))
                        .settings()
                        .waitsForVolumes())
                .isEqualTo(waits);
    }

    @Test
    void beforeThereIsAClusterNothingIsDecided() {
        assertThat(LogFormatSelector.raiseToMinimum(ClusterState.EMPTY)).isEmpty();
        assertThat(LogFormatSelector.changes(ClusterState.EMPTY)).isEmpty();
    }

    @Test
    void aNodeThatReadsOnlyOlderFormatsDoesNotBecomeAManager() {
        var promote = new NodeRequests.Update(
                new RequestId("r"),
                "w1",
                Optional.empty(),
                Optional.of(Node.Role.MANAGER),
                Map.of(),
                List.of(),
                false,
                Collections.emptySortedSet());
        var context = new Request.Context(NOW, new RandomIds());
        var refused = (Request.Planned.Refused<NodeRequests.UpdateResult>) promote.plan(state(2, "2", 1), context);
        assertThat(refused.refusal().message())
                .isEqualTo(
                        "node w1 supports Raft log formats up to 1, but this cluster uses format 2: upgrade its daemon first");
        assertThat(promote.plan(state(2, "2", 2), context)).isInstanceOf(Request.Planned.Accepted.class);
    }
}
