package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackRollback;
import io.stackctl.report.Expectation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests pre-deploy commands, such as migrations. */
class PreDeployTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(13);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    @BeforeEach
    void deploy() {
        run(Duration.ofSeconds(1));
        assertThat(requests.release(List.of(web("good:1", 2), mail("good:1")))).isEmpty();
        run(SOON);
        assertThat(verdict()).isInstanceOf(Verdict.Converged.class);
    }

    private static ServiceSpec web(String image, int replicas) {
        return SpecBuilder.service("demo_web")
                .image(image)
                .replicas(replicas)
                .build()
                .withPreDeploy(List.of("./migrate"));
    }

    private static ServiceSpec mail(String image) {
        return SpecBuilder.service("demo_mail").image(image).build();
    }

    @Test
    void nothingElseChangesBeforeItHasEndedWell() {
        var before = tasks("demo_web");
        requests.release(List.of(web("batch:2", 4), mail("good:2")));
        world.after(Duration.ofMillis(100), () -> {});
        while (!current().awaitsPreDeploy()) {
            run(Duration.ofMillis(100));
        }
        var migration = service("demo_web-pre-deploy");
        assertThat(migration.preDeploy()).isTrue();
        assertThat(tasks("demo_web")).containsExactlyElementsOf(before);
        assertThat(verdict()).isInstanceOf(Verdict.InProgress.class);
        assertThat(requests.release(List.of(web("good:3", 2), mail("good:3"))))
                .as("the next deploy is refused")
                .isNotEmpty();

        run(SOON);
        assertThat(world.state
                        .tasks()
                        .of(migration.id())
                        .values()
                        .map(Task::phase)
                        .map(Enum::name))
                .containsExactly("COMPLETE");
        assertThat(image("demo_web")).isEqualTo("batch:2");
        assertThat(image("demo_mail")).isEqualTo("good:2");
    }

    @Test
    void itsFailureLeavesEverythingAsItWas() {
        var before = tasks("demo_web");
        requests.release(List.of(web("broken:2", 4), mail("good:2")));
        run(SOON);
        assertThat(tasks("demo_web")).containsExactlyElementsOf(before);
        assertThat(image("demo_mail")).isEqualTo("good:1");
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Verdict.RolledBack.class,
                        back -> assertThat(StoredReasons.of(back.faults()))
                                .contains("revision 2 failed: service demo_web-pre-deploy: 1 task failed to start"));
        assertThat(tasks("demo_web-pre-deploy"))
                .as("the task is kept for its logs")
                .hasSize(1);

        assertThat(requests.release(List.of(web("good:1", 2), mail("good:3")))).isEmpty();
        run(SOON);
        assertThat(image("demo_mail")).isEqualTo("good:3");
        assertThat(verdict()).isInstanceOf(Verdict.Converged.class);
        assertThat(world.service("demo_web-pre-deploy"))
                .as("the next deploy removes the job")
                .isEmpty();
    }

    @Test
    void aDeployIsGivenUpWhileItRuns() {
        requests.release(List.of(web("hanging:2", 2), mail("good:2")));
        run(Duration.ofSeconds(20));
        assertThat(current().awaitsPreDeploy()).isTrue();
        var context = new PlanContext(world.now, world.leader::newId, "user", "", Optional.empty());
        var back = StackRollback.plan(world.state, Requests.STACK_NAME, Optional.empty(), false, context);
        world.leader.request(((Planned.Accepted) back).plan().changes().toArray(Change[]::new));
        run(SOON);
        assertThat(world.service("demo_web-pre-deploy")).isEmpty();
        assertThat(image("demo_web")).isEqualTo("good:1");
        assertThat(current().result()).isEqualTo(StackRevision.Result.SETTLED);
    }

    private void run(Duration time) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(time));
    }

    private Service service(String name) {
        return world.service(name).orElseThrow();
    }

    private List<String> tasks(String service) {
        return world.state
                .tasks()
                .of(service(service).id())
                .values()
                .map(task -> task.id().value())
                .toList();
    }

    private String image(String service) {
        return world.state.spec(service(service)).container().image();
    }

    private StackRevision current() {
        return world.state
                .stacks()
                .get(requests.stack())
                .flatMap(Stack::current)
                .orElseThrow();
    }

    private Verdict verdict() {
        var status = StatusReader.read(StatusWriter.stack(world.state, Requests.STACK_NAME));
        return Verdict.of(status, new Expectation(status.revision(), current().number(), true, List.of()));
    }
}
