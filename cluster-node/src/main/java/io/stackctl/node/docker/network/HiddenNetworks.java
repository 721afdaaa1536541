package io.stackctl.node.docker.network;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The engine's networks that are not visible as host interfaces, such as swarm mode networks. */
public record HiddenNetworks(List<HiddenNetwork> networks) {
    record HiddenNetwork(String name, Subnet subnet) {}

    public static HiddenNetworks of(EngineHttp http) throws RuntimeFailure {
        return new HiddenNetworks(http.call(EngineCall.get("networks"))
                .valueStream()
                .filter(network -> !network.path("Driver").asString("").equals("bridge"))
                .flatMap(network -> subnetsOf(network)
                        .map(subnet -> new HiddenNetwork(network.path("Name").asString(""), subnet)))
                .toList());
    }

    /** {@code network} is the engine's JSON for the network. */
    static Stream<Subnet> subnetsOf(JsonNode network) {
        return network.path("IPAM")
                .path("Config")
                .valueStream()
                .flatMap(part -> Subnet.parse(part.path("Subnet").asString("")).stream());
    }

    public List<Subnet> subnets() {
        return networks.stream().map(HiddenNetwork::subnet).toList();
    }

    /** Returns the name of a network that overlaps this subnet. */
    Optional<String> userOf(Subnet subnet) {
        return networks.stream()
                .filter(network -> network.subnet().overlaps(subnet))
                .map(HiddenNetwork::name)
                .findFirst();
    }
}
