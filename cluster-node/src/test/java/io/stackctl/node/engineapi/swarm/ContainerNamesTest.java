package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.engineapi.http.AmbiguousName;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.TaskAssignment;
import io.stackctl.view.ViewGuard;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContainerNamesTest {
    private static final NodeId WORKER = new NodeId("worker");
    private static final ServiceSpec PRODUCTION = database("prod");
    private static final ServiceSpec STAGING = database("staging");

    @Test
    void aWorkerLearnsFromItsAssignmentWhileAServiceElsewhereHasTheName() {
        var task = new Task(
                new TaskKey(new ServiceId("prod_db"), new TaskId("t1")),
                SpecVersion.FIRST,
                new Slot.Replica(1),
                Optional.of(WORKER),
                Desired.RUNNING,
                Status.of(Phase.RUNNING, Instant.EPOCH, "started"),
                new Serving.InRotation(Revision.ZERO),
                new CreationOrder(new Revision(1), 0),
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Attempts.NONE,
                List.of(),
                Optional.empty());
        var alone = DesiredNodeStates.of(with(ClusterState.EMPTY, PRODUCTION).with(new Change.PutTask(task)));
        assertThatCode(() -> checkOnWorker(alone, "postgres")).doesNotThrowAnyException();

        var both = with(alone.state(), STAGING);
        var staging = both.services().get(new ServiceId("staging_db")).orElseThrow();
        var shared = alone.next(
                both,
                List.of(new Change.PutSpec(staging.spec(), STAGING), new Change.PutService(staging)),
                ViewGuard.NONE);
        assertThatThrownBy(() -> checkOnWorker(shared, "postgres")).hasMessageContaining("prod_db, staging_db");
        assertThatThrownBy(() -> checkOnWorker(DesiredNodeStates.of(both), "postgres"))
                .hasMessageContaining("prod_db, staging_db");
        assertThatCode(() -> checkOnWorker(shared, "prod-db-1")).doesNotThrowAnyException();

        List<Change> removal = List.of(new Change.PutService(staging.markedForRemoval(Instant.EPOCH)));
        assertThatCode(() -> checkOnWorker(shared.next(both.with(removal), removal, ViewGuard.NONE), "postgres"))
                .doesNotThrowAnyException();
    }

    @Test
    void aNameThatAServiceOnAnotherNodeHasTooIsRefused() {
        var state = Optional.of(with(with(ClusterState.EMPTY, PRODUCTION), STAGING));

        assertThatThrownBy(() -> ContainerNames.requireUnambiguous("postgres", List.of(PRODUCTION), state))
                .hasMessageContaining("prod_db, staging_db");
        assertThatCode(() -> ContainerNames.requireUnambiguous("prod-db-1", List.of(PRODUCTION), state))
                .doesNotThrowAnyException();
    }

    @Test
    void aWorkerComparesItsOwnTasks() {
        assertThatThrownBy(() ->
                        ContainerNames.requireUnambiguous("postgres", List.of(PRODUCTION, STAGING), Optional.empty()))
                .hasMessageContaining("prod_db, staging_db");
        assertThatCode(() -> ContainerNames.requireUnambiguous("postgres", List.of(PRODUCTION), Optional.empty()))
                .doesNotThrowAnyException();
    }

    @Test
    void aStoppedContainerKeepsItsNameForSharingButNotForCommands() {
        var stopped = Bodies.JSON.readTree("{\"Name\": \"/postgres\", \"State\": {\"Running\": false}}");

        assertThat(NameUse.SHARING.prefers(stopped, PRODUCTION, "postgres")).isTrue();
        assertThat(NameUse.COMMAND.prefers(stopped, PRODUCTION, "postgres")).isFalse();
        // The engine also finds a container whose ID begins with the name.
        assertThat(NameUse.SHARING.prefers(stopped, PRODUCTION, "db")).isFalse();
    }

    @Test
    void aTaskOfTheDeployRoleIsSharedOnlyUnderItsGeneratedName() {
        var scope = new DeployScope(List.of("prod"), List.of());
        var restricted = PRODUCTION.withSubmitted(PRODUCTION.submitted().withScope(Optional.of(scope)));
        var slot = new Slot.Replica(1);

        assertThat(NameUse.SHARING.matches(restricted, slot, "postgres")).isFalse();
        assertThat(NameUse.SHARING.matches(restricted, slot, "prod-db-1")).isTrue();
        assertThat(NameUse.SHARING.matches(PRODUCTION, slot, "postgres")).isTrue();
        assertThat(NameUse.COMMAND.matches(restricted, slot, "postgres")).isTrue();
    }

    private static void checkOnWorker(DesiredNodeStates desiredStates, String name) throws AmbiguousName {
        var local = desiredStates.desiredState(WORKER).tasks().values().stream()
                .map(TaskAssignment::spec)
                .toList();
        ContainerNames.requireUnambiguous(name, local, Optional.empty());
    }

    private static ServiceSpec database(String stack) {
        return ProjectLifecycle.withLifecycleLabel(
                SpecBuilder.service(stack + "_db")
                        .ofStack(stack)
                        .on("default", "postgres")
                        .build(),
                false);
    }

    private static ClusterState with(ClusterState state, ServiceSpec spec) {
        var service = new Service(
                new ServiceId(spec.name()),
                Optional.empty(),
                spec.name(),
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                false);
        return state.with(List.of(new Change.PutSpec(service.spec(), spec), new Change.PutService(service)));
    }
}
