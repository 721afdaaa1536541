package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.Ipv4Address;
import org.junit.jupiter.api.Test;

class LegacyMacInterfacesTest {
    @Test
    void anAddressOfTheEnginesChoiceIsFoundAlsoWhenTheContainerStartsLater() throws Exception {
        try (var engine = new FakeNetworkEngine();
                var http = new EngineHttp(engine.address())) {
            var interfaces = new LegacyMacInterfaces(http, new Owner(new ClusterId("c"), new NodeId("n")));
            engine.run("{\"State\": \"created\"}");
            assertThat(interfaces.find(false)).isEmpty();
            engine.removeContainers();
            engine.run("""
                    {"State": "running", "Labels": {"io.stackctl.task": "t1"}, "NetworkSettings": {"Networks": {
                      "n1": {"IPAddress": "10.1.0.2", "MacAddress": "02:42:0a:01:00:02"},
                      "n2": {"IPAddress": "10.2.0.2", "MacAddress": "0e:00:00:00:00:01"},
                      "bridge": {"IPAddress": "172.17.0.2", "MacAddress": "0e:00:00:00:00:02"}}}}
                    """);
            assertThat(interfaces.find(false))
                    .containsExactly(new TaskInterface(
                            "t1", Ipv4Address.parse("10.2.0.2").orElseThrow(), "0e:00:00:00:00:01"));
            engine.removeContainers();
            assertThat(interfaces.find(false)).isEmpty();

            engine.run("""
                    {"State": "running", "Labels": {"io.stackctl.task": "t2"}, "NetworkSettings": {"Networks": {
                      "n1": {"IPAddress": "10.1.0.3", "MacAddress": "0e:00:00:00:00:03"}}}}
                    """);
            assertThat(interfaces.find(true))
                    .as("a reassigned container")
                    .extracting(TaskInterface::task)
                    .containsExactly("t2");
        }
    }
}
