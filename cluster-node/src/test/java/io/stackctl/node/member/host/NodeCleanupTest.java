package io.stackctl.node.member.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeCleanupTest {
    private final Owner owner = new Owner(new ClusterId("c"), new NodeId("n"));
    private final FakeRuntime engine = new FakeRuntime(owner);

    @Test
    void whatDoesNotEndInItsTimeIsKilledAndOneThatCannotBeKeepsNoOther() throws Exception {
        engine.addImage("app:1");
        for (var task : List.of("t1", "t2", "t3")) {
            engine.start(engine.create(order(task)).container());
        }
        var clearance = new NodeCleanup(engine);
        clearance.await(Duration.ofMillis(50));
        assertThat(engine.containers()).hasSize(3);
        engine.failNext(FakeRuntime.Verb.REMOVE, new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "in use"));
        assertThat(clearance.forceRemove()).singleElement().asString().endsWith("(in use)");
        assertThat(engine.containers()).hasSize(1);
        assertThat(clearance.forceRemove()).isEmpty();
        assertThat(engine.containers()).isEmpty();
        clearance.await(Duration.ofDays(1));
    }

    @Test
    void aLockedNodeStopsAllAtOnceBeforeItRemovesThem() throws Exception {
        engine.addImage("app:1");
        engine.start(engine.create(order("t1")).container());
        new NodeCleanup(engine).stop(Duration.ofSeconds(10));
        assertThat(engine.containers()).singleElement().matches(container -> !container.running());
    }

    private ContainerDefinition order(String task) {
        var assignment = AssignmentBuilder.task(task).build();
        return new ContainerDefinition(
                Labels.containerName(assignment),
                task,
                assignment.spec(),
                Labels.of(assignment, owner),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                new ContainerDefinition.Networking.Predefined("bridge"));
    }
}
