package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.engineapi.http.AmbiguousName;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContainerReferencesTest {
    @Test
    void volumesAndNamespacesAreTakenFromTheNamedTask() throws Exception {
        var host = Bodies.JSON.readTree("""
                {"volumesfrom": ["db:ro", "other"], "NetworkMode": "container:db", "PidMode": "container:db", "IpcMode": "host"}
                """);

        assertThat(ContainerReferences.translate(host, ContainerReferencesTest::resolve))
                .isTrue();

        assertThat(host.equals(Bodies.JSON.readTree("""
                {"VolumesFrom": ["task:ro", "other"], "NetworkMode": "container:task", "PidMode": "container:task", "IpcMode": "host"}
                """))).as(host.toString()).isTrue();
    }

    @Test
    void networksAndInvalidValuesAreLeftToTheEngine() throws Exception {
        var host = Bodies.JSON.readTree("{\"VolumesFrom\": [{}, \"\"], \"NetworkMode\": \"db\", \"PidMode\": []}");

        assertThat(ContainerReferences.translate(host, ContainerReferencesTest::resolve))
                .isFalse();
    }

    @Test
    void anAmbiguousNameIsRefused() {
        var host = Bodies.JSON.readTree("{\"VolumesFrom\": [\"db\"]}");

        assertThatThrownBy(() -> ContainerReferences.translate(host, name -> {
                    throw new AmbiguousName(name + " is ambiguous");
                }))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("db is ambiguous");
    }

    private static Optional<String> resolve(String name) {
        return name.equals("db") ? Optional.of("task") : Optional.empty();
    }
}
