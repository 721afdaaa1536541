package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BodiesTest {
    @Test
    void onlyTheGivenNamesAreNormalizedAndTheLastDuplicateWins() {
        var body = Bodies.JSON.readTree("{\"HostConfig\":1,\"image\":\"app\",\"hostconfig\":2}");
        Bodies.normalizeNames(body, "HostConfig", "NetworkingConfig");
        assertThat(body).hasToString("{\"image\":\"app\",\"HostConfig\":2}");
    }
}
