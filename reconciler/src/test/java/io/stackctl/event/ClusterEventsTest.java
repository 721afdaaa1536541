package io.stackctl.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.plan.Deploys;
import io.stackctl.plan.Specs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the events that a transaction produces. */
class ClusterEventsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final Deploys cluster = new Deploys("node-a");

    @Test
    void aDeployIsReportedWithWhoAndWhyAndWithWhatItCreated() {
        var before = cluster.state();
        var plan = cluster.deploy(Specs.stack("demo", Specs.service("demo_web")));
        assertThat(lines(before, plan.changes()))
                .containsExactly(
                        "NETWORK create demo_default ",
                        "SERVICE create demo_web image:1",
                        "STACK deploy demo revision 1, by alice, git abc: a message");
    }

    @Test
    void aNewImageIsReportedWithTheOldOne() {
        cluster.deploy(Specs.stack("demo", Specs.service("demo_web")));
        cluster.settle();
        var before = cluster.state();
        var next = Specs.image(Specs.service("demo_web"), "image:2");
        var plan = cluster.deploy(Specs.stack("demo", next));
        assertThat(lines(before, plan.changes())).contains("SERVICE update demo_web image image:1 -> image:2");
    }

    @Test
    void aTaskThatFailsIsReportedOnceWithItsNodeAndReason() {
        cluster.deploy(Specs.stack("demo", Specs.service("demo_web")));
        cluster.settle();
        var before = cluster.state();
        var task = before.tasks().values().findFirst().orElseThrow();
        var failed = new Status(
                Phase.FAILED,
                NOW,
                TaskActivity.routine("failed"),
                Optional.of(new TaskError.Exited(3, "")),
                Optional.of(3),
                Optional.of("c1"),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        var change = new Change.PutTask(task.reporting(failed));
        cluster.change(change);
        assertThat(lines(before, List.of(change, change)))
                .containsExactly("TASK failed demo_web.1 on node-a, exit code 3: task: non-zero exit (3)");
        assertThat(lines(cluster.state(), List.of(change))).isEmpty();
    }

    @Test
    void aNodeIsReportedWhenItGoesDownAndWhenItIsDrained() {
        var before = cluster.state();
        var node = before.nodes().values().findFirst().orElseThrow();
        var down = node.with(new Node.NodeStatus(Node.State.DOWN, "heartbeat failure", "10.0.0.1"), NOW)
                .with(Node.Availability.DRAIN, NOW);
        cluster.change(new Change.PutNode(down));
        assertThat(lines(before, List.of(new Change.PutNode(down))))
                .containsExactly(
                        "NODE down node-a heartbeat failure", "NODE update node-a availability active -> drain");
    }

    private List<String> lines(ClusterState before, List<Change> changes) {
        return ClusterEvents.of(before, cluster.state(), NOW, changes).stream()
                .map(event -> event.type() + " " + event.action() + " " + event.name() + " " + event.message())
                .toList();
    }
}
