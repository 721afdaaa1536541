package io.stackctl.node.docker;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ContainerOrder.Endpoint;
import io.stackctl.node.docker.ContainerOrder.Networking;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The cluster's networks on one engine. It knows most by their ids, and those that containers may join without being tasks by the name that the
 * cluster has for them: by that people ask for them.
 */
final class EngineNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(EngineNetworks.class);

    /** What engines say of a subnet that another network has, without naming it. */
    private static final String OVERLAP = "overlaps with other one on this address space";

    /** And of a network that they do not remove. */
    private static final String IN_USE = "has active endpoints";

    private final EngineHttp http;
    private final Owner owner;

    /** Id to the engine's name, where that is another. */
    private final Map<String, String> names = new ConcurrentHashMap<>();

    private final Map<NetworkId, GatewayRank> ranks = new ConcurrentHashMap<>();
    private final Ipv6Obstacles ipv6;
    private final StuckNetworks stuck = new StuckNetworks();

    EngineNetworks(EngineHttp http, Owner owner) {
        this(http, owner, new Ipv6Obstacles());
    }

    EngineNetworks(EngineHttp http, Owner owner, Ipv6Obstacles ipv6) {
        this.ipv6 = ipv6;
        this.http = http;
        this.owner = owner;
    }

    void ensure(NetworkAssignment wanted) throws RuntimeFailure {
        var network = ipv6.possible(wanted);
        stuck.forget(network.id().value());
        var there = find(network.id().value());
        if (there.isPresent()) {
            var known = there.get();
            boolean whole = NetworkRequest.fits(known, network) && isNamed(known, network);
            // One that only lacks what others need to join it is made anew when no container is on it.
            if (whole || (NetworkRequest.fitsTasks(known, network) && isUsed(known))) {
                ipv6.note(network, NetworkRequest.hasIpv6(known, network));
                ranks.put(network.id(), GatewayRank.read(known));
                return;
            }
            clear(known, network);
        }
        if (stuck.overlap(network.subnet())) {
            refuseStuck(network);
        }
        if (NetworkRequest.bridge(network)) {
            refuseUsed(network);
        }
        try {
            make(network);
        } catch (RuntimeFailure failure) {
            if (network.ipv6().isEmpty()) {
                throw failure;
            }
            make(network.withoutIpv6());
            ipv6.refuse(network, failure.text());
            LOG.warn(
                    "containers here have no IPv6 address on network {}: {}",
                    network.spec().name(),
                    failure.text());
        }
        ipv6.note(network, true);
    }

    /** Why containers here have no IPv6 addresses on networks that have some. */
    Optional<String> ipv6Obstacle() {
        return ipv6.first();
    }

    Optional<GatewayRank> rank(NetworkId network) {
        return Optional.ofNullable(ranks.get(network));
    }

    static String wantedName(NetworkAssignment network) {
        return network.range().isPresent()
                ? network.spec().name()
                : network.id().value();
    }

    /** Whether it has the right name, or none better can be had. */
    private boolean isNamed(JsonNode there, NetworkAssignment network) throws RuntimeFailure {
        var wanted = wantedName(network);
        return there.path("Name").asString("").equals(wanted)
                || filtered("name", wanted)
                        .valueStream()
                        .anyMatch(other -> other.path("Name").asString("").equals(wanted));
    }

    /** Names match in part as well. */
    private JsonNode filtered(String filter, String value) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray(filter).add(value);
        return http.call(EngineCall.get("networks").with("filters", filters.toString()));
    }

    private void make(NetworkAssignment network) throws RuntimeFailure {
        var id = network.id().value();
        var name = wantedName(network);
        try {
            make(network, name);
        } catch (RuntimeFailure failure) {
            if (failure.kind() != Kind.CONFLICT || name.equals(id)) {
                throw failure;
            }
            LOG.warn("only tasks can be on network {} here: the engine of this machine has another of that name", name);
            make(network, id);
        }
    }

    private void make(NetworkAssignment network, String name) throws RuntimeFailure {
        if (network.ipv6().isPresent()) {
            new RouterAdvertisements(Path.of("/")).keep();
        }
        try {
            var request = NetworkRequest.of(network, name, owner);
            http.call(EngineCall.post("networks", "create").sending(request));
            ranks.put(network.id(), GatewayRank.read(request));
        } catch (RuntimeFailure failure) {
            if (failure.text().contains(OVERLAP)) {
                var user = HiddenNetworks.of(http).userOf(network.subnet());
                refuseUsed(network, network.subnet().toString(), user.map(other -> "the engine's network " + other));
            }
            throw failure;
        }
        note(network.id().value(), name);
    }

    private void note(String id, String name) {
        if (name.equals(id)) {
            names.remove(id);
        } else {
            names.put(id, name);
        }
    }

    /** The engine's words about it, whatever name it has there. */
    private Optional<JsonNode> find(String id) throws RuntimeFailure {
        var found = filtered("label", Labels.NETWORK + "=" + id);
        if (found.isEmpty()) {
            return http.find(EngineCall.get("networks", id));
        }
        note(id, found.path(0).path("Name").asString(id));
        return Optional.of(found.path(0));
    }

    /** Also by containers that do not run: they would not start without it. */
    private boolean isUsed(JsonNode network) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray("network").add(network.path("Id").asString(""));
        return !http.call(EngineCall.get("containers", "json").with("all", true).with("filters", filters.toString()))
                .isEmpty();
    }

    /**
     * Makes room for the network as it is wanted. What another node of the cluster runs on this engine is not ours to end: it may
     * be this machine before it joined anew, or a neighbour.
     */
    private void clear(JsonNode there, NetworkAssignment network) throws RuntimeFailure {
        try {
            delete(network.id().value());
        } catch (RuntimeFailure failure) {
            var other = there.path("Labels").path(Labels.NODE).asString("");
            if (failure.kind() != Kind.CONFLICT
                    || other.isEmpty()
                    || other.equals(owner.node().value())) {
                throw failure;
            }
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "containers of node " + other + " still use network "
                            + network.spec().name()
                            + " on this machine; if it was that node before, remove them:"
                            + " docker rm -f $(docker ps -aq --filter label=" + Labels.NODE + "=" + other + ")");
        }
    }

    /** The engine may have been restarted since it kept them. */
    private void refuseStuck(NetworkAssignment network) throws RuntimeFailure {
        for (var id : stuck.ids()) {
            try {
                remove(id);
            } catch (RuntimeFailure failure) {
                if (failure.kind() != Kind.CONFLICT) {
                    throw failure;
                }
            }
        }
        if (stuck.overlap(network.subnet())) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "the subnet " + network.subnet() + " of network "
                            + network.spec().name()
                            + " is that of an earlier network, which the Docker Engine of this machine does not remove"
                            + " although no container is on it; restart the engine, or remove the network and make it"
                            + " anew with another subnet");
        }
    }

    /** Of networks that are nobody's any more, and that the engine keeps. */
    List<Subnet> stuckSubnets() {
        return stuck.subnets();
    }

    private static void refuseUsed(NetworkAssignment network) throws RuntimeFailure {
        var own = Bridge.name(network.id());
        refuseUsed(network, network.subnet().toString(), MachineAddresses.userOf(network.subnet(), own));
        if (network.ipv6().isPresent()) {
            var ipv6 = network.ipv6().get();
            refuseUsed(network, ipv6.toString(), MachineAddresses.userOf(ipv6, own));
        }
    }

    private static void refuseUsed(NetworkAssignment network, String subnet, Optional<String> user)
            throws RuntimeFailure {
        if (user.isPresent()) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "the subnet " + subnet + " of network "
                            + network.spec().name()
                            + " is in use on this machine (" + user.get()
                            + "); remove what is left over there (docker network prune), give the network another subnet,"
                            + " or the cluster another --default-addr-pool");
        }
    }

    /** One that is not wanted any more. */
    void remove(String id) throws RuntimeFailure {
        try {
            delete(id);
        } catch (RuntimeFailure failure) {
            if (failure.text().contains(IN_USE)) {
                noteIfStuck(id);
            }
            throw failure;
        }
    }

    private void delete(String id) throws RuntimeFailure {
        try {
            http.call(EngineCall.delete("networks", names.getOrDefault(id, id)));
            names.remove(id);
            ranks.remove(new NetworkId(id));
            ipv6.forget(id);
            stuck.forget(id);
        } catch (RuntimeFailure failure) {
            if (failure.kind() == Kind.NOT_FOUND) {
                stuck.forget(id);
                return;
            }
            // Engines tell of a network in use with the code of a forbidden request.
            throw failure.kind() == Kind.REFUSED ? new RuntimeFailure(Kind.CONFLICT, failure.text()) : failure;
        }
    }

    private void noteIfStuck(String id) throws RuntimeFailure {
        var there = find(id);
        if (there.isPresent() && !isUsed(there.get())) {
            stuck.note(id, HiddenNetworks.subnetsOf(there.get()).toList());
        }
    }

    /** Ids of those that are the owner's. */
    List<String> list() throws RuntimeFailure {
        var ids = new ArrayList<String>();
        var filters = Labels.filter(ContainerRequest.object(), owner);
        for (var network : http.call(EngineCall.get("networks").with("filters", filters))) {
            var name = network.path("Name").asString("");
            var id = network.path("Labels").path(Labels.NETWORK).asString(name);
            note(id, name);
            ids.add(id);
        }
        stuck.keepOnly(ids);
        return ids;
    }

    /** The same place in the engine's words. */
    Networking name(Networking ordered) {
        return switch (ordered) {
            case Networking.Own(var endpoints) ->
                new Networking.Own(endpoints.stream()
                        .map(endpoint -> new Endpoint(
                                names.getOrDefault(endpoint.network(), endpoint.network()),
                                endpoint.address(),
                                endpoint.options(),
                                endpoint.ipv6().filter(_ -> ipv6.allow(endpoint.network())),
                                endpoint.nameServer()))
                        .toList());
            case Networking.Predefined predefined -> predefined;
        };
    }

    /** Containers that run on networks that may be joined, and are no tasks. */
    List<JoinedContainer> joined() throws RuntimeFailure {
        if (names.isEmpty()) {
            return List.of();
        }
        var filters = ContainerRequest.object();
        var wanted = filters.putArray("network");
        names.values().forEach(wanted::add);
        var joined = new ArrayList<JoinedContainer>();
        for (var container : http.call(EngineCall.get("containers", "json").with("filters", filters.toString()))) {
            if (container.path("Labels").path(Labels.NODE).isMissingNode()) {
                http.find(EngineCall.get("containers", container.path("Id").asString(""), "json"))
                        .ifPresent(known -> joined.addAll(JoinedContainers.read(known, this::named)));
            }
        }
        return joined;
    }

    private Optional<NetworkId> named(String name) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(name))
                .map(entry -> new NetworkId(entry.getKey()))
                .findFirst();
    }
}
