package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.Lease;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeClusterTuningTest {
    private static ClusterState cluster(int nodes) {
        return new LargeCluster(nodes, 0, 0, 0, 0).state();
    }

    @ParameterizedTest
    @CsvSource({"1, 600", "99, 600", "100, 1200", "200, 1800", "499, 1800", "500, 2400", "2000, 4800", "2500, 4800"})
    void theElectionTimeoutGrowsWithTheCluster(int nodes, int millis) {
        assertThat(LargeClusterTuning.electionTimeout(cluster(nodes), 1)).isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void anElectionFitsIntoTheShortestLease() {
        var leased = SpecBuilder.service("db").lease(Lease.LEAST).build();
        var state =
                cluster(2_000).with(new Change.PutSpec(new SpecKey(new ServiceId("db"), SpecVersion.FIRST), leased));

        assertThat(LargeClusterTuning.electionTimeout(state, 1)).isEqualTo(Duration.ofMillis(1_250));
        assertThat(LargeClusterTuning.electionTimeout(state, 4)).isEqualTo(Duration.ofMillis(1_250));
    }
}
