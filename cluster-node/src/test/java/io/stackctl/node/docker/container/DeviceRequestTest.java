package io.stackctl.node.docker.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.NodeAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DeviceRequestTest {
    @Test
    void aRequestNeedsAllOfItsCapabilities() {
        var request = new DeviceRequest(
                "nvidia", DeviceRequest.ALL, List.of(), List.of("compute", "gpu"), new TreeMap<>(Map.of("mode", "x")));
        var access = new NodeAccess(
                List.of(),
                List.of(),
                0,
                NodeAccess.Namespaces.OWN,
                Optional.empty(),
                Optional.empty(),
                List.of(request),
                Optional.empty());
        var spec = AssignmentBuilder.task("t").access(access).build().spec();
        var definition = new ContainerDefinition(
                "web",
                "t",
                spec,
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                new ContainerDefinition.Networking.Predefined("none"));

        assertThat(ContainerRequest.of(definition, new EngineTraits(ApiVersion.OLDEST, false))
                        .at("/HostConfig/DeviceRequests")
                        .toString())
                .isEqualTo("""
                        [{"Driver":"nvidia","Count":-1,"Capabilities":[["compute","gpu"]],"Options":{"mode":"x"}}]""");
    }
}
