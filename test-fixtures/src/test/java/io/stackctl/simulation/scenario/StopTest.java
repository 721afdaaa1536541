package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests stopping and starting services. */
class StopTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(5);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    @Test
    void aStoppedServiceHasNoTasksAndComesBackWithAsMany() {
        deploy(SpecBuilder.service("demo_web").replicas(3).image("good:1").build());
        assertThat(serving()).hasSize(3);

        operate(Operation.STOP);
        assertThat(tasks()).isEmpty();
        assertThat(web().progress()).isInstanceOf(Progress.Settled.class);

        operate(Operation.START);
        assertThat(serving()).hasSize(3);
    }

    @Test
    void whatIsChangedWhileItIsStoppedHoldsWhenItStarts() {
        var spec = SpecBuilder.service("demo_web").replicas(1).image("good:1").build();
        deploy(spec);
        operate(Operation.STOP);
        requests.deploy(spec.withMode(new Mode.Replicated(4))
                .withContainer(spec.container().withImage("good:2")));
        run();
        assertThat(tasks()).isEmpty();
        assertThat(web().progress()).isInstanceOf(Progress.Settled.class);

        operate(Operation.START);
        assertThat(serving())
                .hasSize(4)
                .allMatch(task ->
                        world.state.spec(task.spec()).container().image().equals("good:2"));
    }

    @Test
    void anUpdateThatIsStoppedInTheMiddleContinuesWithTheStart() {
        var spec = SpecBuilder.service("demo_web").replicas(4).image("good:1").build();
        deploy(spec);
        requests.deploy(spec.withContainer(spec.container().withImage("good:2")));
        requests.deployedAtOnce(Optional.empty());
        world.after(Duration.ofSeconds(3), () -> {});
        world.runUntil(world.now.plusSeconds(3));
        assertThat(web().progress()).isInstanceOf(Progress.Rolling.class);

        operate(Operation.STOP);
        assertThat(web().progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.why()).isEqualTo("update paused because the service was stopped"));
        assertThat(result()).isEqualTo(StackRevision.Result.PAUSED);

        operate(Operation.START);
        assertThat(web().progress()).isInstanceOf(Progress.Settled.class);
        assertThat(result()).isEqualTo(StackRevision.Result.SETTLED);
        assertThat(serving()).hasSize(4).allMatch(task -> task.version().equals(web().version()));
    }

    @Test
    void aJobThatIsDoneDoesNotRunAgain() {
        deploy(SpecBuilder.service("demo_web")
                .mode(new Mode.ReplicatedJob(1, 2))
                .image("batch:1")
                .build());
        var done = tasks();
        assertThat(done).hasSize(2).noneMatch(Task::alive);

        operate(Operation.STOP);
        operate(Operation.START);
        assertThat(tasks()).containsExactlyInAnyOrderElementsOf(done);
    }

    private void deploy(ServiceSpec spec) {
        requests.deploy(spec);
        requests.deployed();
        run();
    }

    private void operate(Operation operation) {
        requests.operate(web(), operation);
        run();
    }

    private void run() {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(SOON));
    }

    private Service web() {
        return world.service("demo_web").orElseThrow();
    }

    private StackRevision.Result result() {
        return world.state
                .stacks()
                .get(requests.stack())
                .orElseThrow()
                .revisions()
                .getLast()
                .result();
    }

    private List<Task> tasks() {
        return world.state.tasks().of(web().id()).values().toList();
    }

    private List<Task> serving() {
        return tasks().stream()
                .filter(task -> task.occupiesSlot() && task.serving() instanceof Serving.InRotation)
                .toList();
    }
}
