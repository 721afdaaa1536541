package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContainerNamesTest {
    private static final ServiceSpec PRODUCTION = database("prod");
    private static final ServiceSpec STAGING = database("staging");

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
