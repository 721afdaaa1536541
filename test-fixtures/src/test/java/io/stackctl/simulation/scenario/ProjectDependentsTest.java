package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.ProjectOrderKept;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.view.DesiredNodeStates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the services of a project can rely on regarding each other, beyond the order in which they start. */
class ProjectDependentsTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
    private final World world = steps.world;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aDatabaseServesUntilItsIndirectDependentHasStopped() {
        up("db good:1", "migrate good:1 one-shot depends_on=db", "web good:1 depends_on=migrate condition=COMPLETED");
        var servingWhileWebRuns = new ArrayList<Long>();
        world.invariants.add(new Invariant() {
            @Override
            public void afterCommit(World unused) {
                if (live("web").findAny().isPresent()) {
                    servingWhileWebRuns.add(live("db")
                            .filter(task -> task.serving() instanceof Serving.InRotation)
                            .count());
                }
            }
        });

        stop("");

        assertThat(servingWhileWebRuns).containsOnly(2L);
        assertThat(live("db")).isEmpty();
    }

    @Test
    void aDependentThatIsNotStoppedDelaysNothing() {
        up("db good:1 default-deadline", "web good:1 depends_on=db");

        stop("db");

        assertThat(live("db")).isEmpty();
        assertThat(live("web")).hasSize(2);
    }

    @Test
    void servicesThatDependOnEachOtherStopAtOnce() {
        // No start order can satisfy a cycle.
        world.invariants.removeIf(ProjectOrderKept.class::isInstance);
        up("db good:1 depends_on=web default-deadline", "web good:1 depends_on=db default-deadline");

        stop("");

        assertThat(Stream.concat(live("db"), live("web"))).isEmpty();
    }

    @Test
    void aDeployThatReplacesADependencyReplacesTheDependentsThatRequestIt() {
        var web = "web good:1 depends_on=db restarts-with";
        var worker = "worker good:1 depends_on=db";
        up("db good:1", web, worker);
        var webBefore = ids("web");
        var workerBefore = ids("worker");

        up("db good:2", web, worker);

        var webAfter = ids("web");
        assertThat(webAfter).hasSize(2).doesNotContainAnyElementsOf(webBefore);
        assertThat(ids("worker")).isEqualTo(workerBefore);

        up("db good:2 replicas=3", web, worker);
        assertThat(ids("web")).isEqualTo(webAfter);
    }

    @Test
    void aServiceThatJoinsAnUpdatedOwnerStartsOnlyInItsNewVersion() {
        var web = "web %s replicas=1 with=vpn joins=vpn depends_on=vpn condition=HEALTHY";
        up("vpn good:1 replicas=1", web.formatted("good:1"));
        var started = new HashSet<TaskId>();
        world.invariants.add(new Invariant() {
            @Override
            public void afterCommit(World unused) {
                live("web").filter(task -> task.desired() == Desired.RUNNING).forEach(task -> started.add(task.id()));
            }
        });

        up("vpn good:2 replicas=1", web.formatted("good:2"));

        assertThat(started).as("the old task and its replacement").hasSize(2);
    }

    @Test
    void aReplicaHasTheContainerNameThatComposeGenerates() {
        up("web good:1");

        var node = live("web").findFirst().orElseThrow().node().orElseThrow();
        assertThat(DesiredNodeStates.of(world.state).desiredState(node).zones().values().stream()
                        .flatMap(zone -> zone.hosts().values())
                        .flatMap(host -> host.aliases().stream()))
                .containsOnlyOnce("a-web-1", "a-web-2");
    }

    private void up(String... services) {
        steps.accepted(ReleaseSteps.deploy(
                ReleaseSteps.file(
                        "a",
                        Stream.of(services).map(line -> line + " lifecycle").toArray(String[]::new)),
                0));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    /** Waits for much less than the default progress deadline, which ends any wait. */
    private void stop(String service) {
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", service));
        steps.accepted(new OperatorCommand.Wait(25_000));
    }

    private List<TaskId> ids(String service) {
        return live(service).map(Task::id).toList();
    }

    private Stream<Task> live(String service) {
        return world.service("a_" + service).stream()
                .flatMap(found -> world.state.tasks().of(found.id()).values())
                .filter(Task::alive);
    }
}
