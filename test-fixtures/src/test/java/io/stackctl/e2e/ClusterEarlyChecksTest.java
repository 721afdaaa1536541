package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The interval is an hour, so a deploy converges only if no task waits for the engine's first health check. */
@Tag("cluster")
class ClusterEarlyChecksTest {
    private static final int PORT = 8090;

    @AutoClose
    private final LabCluster cluster = LabCluster.found(1, 0);

    private final Member manager = cluster.member(1);

    @Test
    void aReleaseWaitsForNoIntervalAndLosesNoRequest() throws IOException {
        cluster.deployed(manager, "s", stack(1, "1s"));
        var root = Files.createDirectories(manager.host().directory().resolve("loads"));
        Load load = Load.outside(cluster.lab().fabric(), root, manager.host().address(), PORT, Load.STREAMS);
        try {
            load.begin(1);

            cluster.deployed(manager, "s", stack(2, "1h"));

            Load.Counts counts = load.end();
            assertThat(counts.good()).isPositive();
            assertThat(counts.failed()).as("%s", counts.failures()).isZero();
        } finally {
            load.stop();
        }
    }

    /**
     * The check of {@code web} fails once, although it has a single retry, and then passes. The other service publishes
     * no port, and never becomes healthy if it is checked before it listens.
     */
    private static String stack(int version, String unpublishedInterval) {
        return """
                services:
                  web:
                    image: %1$s
                    command: [sh, -c, 'sleep 1; exec %2$s serve 80']
                    environment: {VERSION: "%4$d"}
                    healthcheck: {test: '[ $$VERSION = %4$d ] && ! mkdir /checked', interval: 1h, retries: 1}
                    volumes: ["%3$s"]
                    ports: ["%5$d:80"]
                    stop_grace_period: 2s
                    deploy: {replicas: 3, update_config: {order: start-first, monitor: 1s}}
                  unpublished:
                    image: %1$s
                    command: [sh, -c, '[ %4$d = 1 ] || sleep 2; touch /ready; exec %2$s serve 80']
                    healthcheck:
                      test: '[ -e /ready ] || [ %4$d = 1 ] || touch /damaged; [ ! -e /damaged ]'
                      interval: %6$s
                    volumes: ["%3$s"]
                    stop_grace_period: 2s
                    deploy: {update_config: {order: stop-first, monitor: 1s}}
                """.formatted(
                        TestImages.BOX, LoadProgram.INSIDE, LoadProgram.mount(), version, PORT, unpublishedInterval);
    }
}
