package io.stackctl.cli.commands.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.FakeCluster;
import io.stackctl.cli.Samples;
import io.stackctl.cli.client.ClusterClient;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class ClusterWatchTest {
    @Test
    void aManagerThatCannotReportChangesIsPolled() throws Exception {
        try (var cluster = new FakeCluster();
                var client = ClusterClient.over(cluster.channel());
                var watch = new ClusterWatch(client, InstantSource.fixed(Samples.START))) {
            cluster.services.add(Samples.service("web").build());
            watch.subscribe();
            assertThat(watch.awaitSnapshot(0, Duration.ofSeconds(20))
                            .orElseThrow()
                            .json())
                    .contains("demo_web");
        }
    }
}
