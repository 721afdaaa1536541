package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.ServicePlans;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeptDriversTest {
    private static final Map<String, String> NFS = Map.of("type", "nfs", "device", ":/hush");
    private static final ClusterState WITH_LOCAL_DATA = ClusterState.EMPTY.with(
            new Change.PutVolume(LocalVolume.named("data").with(new NodeId("node-a"), LocalVolume.Copy.CURRENT)));

    @Test
    void aKeptDriverIsReportedWithoutItsOptions() {
        assertThat(warnings(WITH_LOCAL_DATA, NFS))
                .singleElement()
                .asString()
                .startsWith("volume data already exists on ")
                .doesNotContain("hush");
    }

    @Test
    void aDriverThatTakesEffectIsNotReported() {
        assertThat(warnings(ClusterState.EMPTY, NFS)).isEmpty();
        assertThat(warnings(WITH_LOCAL_DATA, Map.of())).isEmpty();
    }

    private static List<String> warnings(ClusterState state, Map<String, String> options) {
        var volume = new MountSpec.Volume(
                Optional.of("data"),
                "/data",
                false,
                false,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.of(new MountSpec.Driver("local", Immutable.sorted(options))));
        var plain = SpecBuilder.service("db").build();
        var spec = plain.withContainer(plain.container().withMounts(List.of(volume)));
        var context = new PlanContext(Instant.EPOCH, () -> "id", "", "", Optional.empty());
        return ServicePlans.warnings(
                state, spec, (ServicePlans.Outcome.Accepted) ServicePlans.create(state, spec, true, context), false);
    }
}
