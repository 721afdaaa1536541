package io.stackctl.node.docker.network;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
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
 * Creates and removes the cluster's networks on one engine. Most are named by their ID in the engine. Attachable
 * networks use the name that they have in the cluster, because users refer to them by that name.
 */
public final class EngineNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(EngineNetworks.class);

    /** The engine's error for an overlapping subnet, which does not name the other network. */
    private static final String OVERLAP = "overlaps with other one on this address space";

    /** The engine's error for a network that is in use. */
    private static final String IN_USE = "has active endpoints";

    private final EngineHttp http;
    private final Owner owner;

    /** Maps a network ID to its name in the engine, if the two differ. */
    private final Map<String, String> names = new ConcurrentHashMap<>();

    private final Map<NetworkId, GatewayRank> ranks = new ConcurrentHashMap<>();
    private final Ipv6Availability ipv6;
    private final StuckNetworks stuck = new StuckNetworks();

    public EngineNetworks(EngineHttp http, Owner owner) {
        this(http, owner, new Ipv6Availability());
    }

    EngineNetworks(EngineHttp http, Owner owner, Ipv6Availability ipv6) {
        this.ipv6 = ipv6;
        this.http = http;
        this.owner = owner;
    }

    public void ensure(NetworkAssignment wanted) throws RuntimeFailure {
        var network = ipv6.downgradeIfUnsupported(wanted);
        stuck.forget(network.id().value());
        var existing = find(network.id().value());
        if (existing.isPresent()) {
            var description = existing.get();
            boolean matches = NetworkRequest.matches(description, network) && hasAcceptableName(description, network);
            // A network that only lacks the settings for being attachable is recreated once no container uses it.
            if (matches || (NetworkRequest.isUsableByTasks(description, network) && isUsed(description))) {
                ipv6.recordExisting(network, NetworkRequest.hasIpv6(description, network));
                ranks.put(network.id(), GatewayRank.read(description));
                return;
            }
            removeForRecreate(description, network);
        }
        if (stuck.overlaps(network.subnet())) {
            requireNoStuckOverlap(network);
        }
        if (NetworkRequest.isBridge(network)) {
            requireSubnetFree(network);
        }
        try {
            create(network);
        } catch (RuntimeFailure failure) {
            if (network.ipv6().isEmpty()) {
                throw failure;
            }
            create(network.withoutIpv6());
            ipv6.recordRejection(network, failure.text());
            LOG.warn(
                    "containers on this node get no IPv6 address on network {}: {}",
                    network.spec().name(),
                    failure.text());
        }
        ipv6.recordExisting(network, true);
    }

    /** Returns why local containers get no IPv6 addresses on IPv6 networks. */
    public Optional<String> ipv6Problem() {
        return ipv6.firstProblem();
    }

    public Optional<GatewayRank> rank(NetworkId network) {
        return Optional.ofNullable(ranks.get(network));
    }

    /** Returns whether the network has the wanted name, or another network already has that name. */
    private boolean hasAcceptableName(JsonNode existing, NetworkAssignment network) throws RuntimeFailure {
        var wanted = GatewayRank.wantedName(network);
        return existing.path("Name").asString("").equals(wanted)
                || listFiltered("name", wanted)
                        .valueStream()
                        .anyMatch(other -> other.path("Name").asString("").equals(wanted));
    }

    /**
     * Lists the networks that match a filter. The name filter also matches substrings, so callers must compare the
     * names.
     */
    private JsonNode listFiltered(String filter, String value) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray(filter).add(value);
        return http.call(EngineCall.get("networks").with("filters", filters.toString()));
    }

    private void create(NetworkAssignment network) throws RuntimeFailure {
        var id = network.id().value();
        var name = GatewayRank.wantedName(network);
        try {
            create(network, name);
        } catch (RuntimeFailure failure) {
            if (failure.kind() != Kind.CONFLICT || name.equals(id)) {
                throw failure;
            }
            LOG.warn(
                    "only tasks can attach to network {} on this node: the local Docker Engine already has "
                            + "another network with that name",
                    name);
            create(network, id);
        }
    }

    private void create(NetworkAssignment network, String name) throws RuntimeFailure {
        if (network.ipv6().isPresent()) {
            new RouterAdvertisements(Path.of("/")).acceptWhileForwarding();
        }
        try {
            var request = NetworkRequest.of(network, name, owner);
            http.call(EngineCall.post("networks", "create").withBody(request));
            ranks.put(network.id(), GatewayRank.read(request));
        } catch (RuntimeFailure failure) {
            if (failure.text().contains(OVERLAP)) {
                var user = HiddenNetworks.of(http).userOf(network.subnet());
                requireSubnetFree(network, network.subnet().toString(), user.map(other -> "Docker network " + other));
            }
            throw failure;
        }
        recordName(network.id().value(), name);
    }

    private void recordName(String id, String name) {
        if (name.equals(id)) {
            names.remove(id);
        } else {
            names.put(id, name);
        }
    }

    /** Returns the engine's description of the network, regardless of its name in the engine. */
    private Optional<JsonNode> find(String id) throws RuntimeFailure {
        var found = listFiltered("label", Labels.NETWORK + "=" + id);
        if (found.isEmpty()) {
            // The engine also accepts a prefix of its own network IDs here, so check that the name matches.
            return http.find(EngineCall.get("networks", id))
                    .filter(network -> network.path("Name").asString(id).equals(id));
        }
        recordName(id, found.path(0).path("Name").asString(id));
        return Optional.of(found.path(0));
    }

    /** Includes stopped containers, which could not start without the network. */
    private boolean isUsed(JsonNode network) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray("network").add(network.path("Id").asString(""));
        return !http.call(EngineCall.get("containers", "json").with("all", true).with("filters", filters.toString()))
                .isEmpty();
    }

    /**
     * Removes the existing network so that it can be recreated. Containers of another node on this engine are left
     * alone. That node may be this host before it rejoined, or another daemon that shares the engine.
     */
    private void removeForRecreate(JsonNode existing, NetworkAssignment network) throws RuntimeFailure {
        try {
            delete(network.id().value());
        } catch (RuntimeFailure failure) {
            var other = existing.path("Labels").path(Labels.NODE).asString("");
            if (failure.kind() != Kind.CONFLICT
                    || other.isEmpty()
                    || other.equals(owner.node().value())) {
                throw failure;
            }
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "containers of node " + other + " still use network "
                            + network.spec().name()
                            + " on this host; if this host used to be that node, remove them: docker rm -f $(docker ps -aq "
                            + "--filter label=" + Labels.NODE + "=" + other + ")");
        }
    }

    /** Tries to remove the stuck networks first, because the engine may have been restarted since. */
    private void requireNoStuckOverlap(NetworkAssignment network) throws RuntimeFailure {
        for (var id : stuck.ids()) {
            try {
                remove(id);
            } catch (RuntimeFailure failure) {
                if (failure.kind() != Kind.CONFLICT) {
                    throw failure;
                }
            }
        }
        if (stuck.overlaps(network.subnet())) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "subnet " + network.subnet() + " of network "
                            + network.spec().name()
                            + " is still held by an old network that the Docker Engine on this host refuses to remove "
                            + "although no container uses it; restart the engine, or recreate the network with another "
                            + "subnet");
        }
    }

    /** Returns the subnets of unused networks that the engine refuses to remove. */
    public List<Subnet> stuckSubnets() {
        return stuck.subnets();
    }

    private static void requireSubnetFree(NetworkAssignment network) throws RuntimeFailure {
        var bridge = Bridge.name(network.id());
        requireSubnetFree(network, network.subnet().toString(), HostSubnetConflicts.userOf(network.subnet(), bridge));
        if (network.ipv6().isPresent()) {
            var ipv6 = network.ipv6().get();
            requireSubnetFree(network, ipv6.toString(), HostSubnetConflicts.userOf(ipv6, bridge));
        }
    }

    private static void requireSubnetFree(NetworkAssignment network, String subnet, Optional<String> user)
            throws RuntimeFailure {
        if (user.isPresent()) {
            throw new RuntimeFailure(
                    Kind.REFUSED,
                    "subnet " + subnet + " of network " + network.spec().name() + " is in use on this host ("
                            + user.get()
                            + "); stop the containers on leftover networks (docker network inspect lists them) and "
                            + "remove those networks (docker network prune), give the network another subnet, or use "
                            + "another --default-addr-pool for the cluster");
        }
    }

    /** Removes a network that is no longer wanted. */
    public void remove(String id) throws RuntimeFailure {
        try {
            delete(id);
        } catch (RuntimeFailure failure) {
            if (failure.text().contains(IN_USE)) {
                recordIfStuck(id);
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
            // The engine reports a network in use as 403 Forbidden.
            throw failure.kind() == Kind.REFUSED ? new RuntimeFailure(Kind.CONFLICT, failure.text()) : failure;
        }
    }

    private void recordIfStuck(String id) throws RuntimeFailure {
        var existing = find(id);
        if (existing.isPresent() && !isUsed(existing.get())) {
            stuck.add(id, HiddenNetworks.subnetsOf(existing.get()).toList());
        }
    }

    /** Returns the IDs of the networks that are labeled as belonging to this node. */
    public List<String> list() throws RuntimeFailure {
        var ids = new ArrayList<String>();
        var filters = Labels.filter(ContainerRequest.object(), owner);
        for (var network : http.call(EngineCall.get("networks").with("filters", filters))) {
            var name = network.path("Name").asString("");
            var id = network.path("Labels").path(Labels.NETWORK).asString(name);
            recordName(id, name);
            ids.add(id);
        }
        stuck.keepOnly(ids);
        return ids;
    }

    /** Translates network IDs to their names in the engine. */
    public Networking withEngineNames(Networking requested) {
        return switch (requested) {
            case Networking.ClusterNetworks(var endpoints) ->
                new Networking.ClusterNetworks(endpoints.stream()
                        .map(endpoint -> new Endpoint(
                                names.getOrDefault(endpoint.network(), endpoint.network()),
                                endpoint.address(),
                                endpoint.options(),
                                endpoint.ipv6().filter(_ -> ipv6.isAvailableOn(endpoint.network())),
                                endpoint.nameServer()))
                        .toList());
            case Networking.Predefined predefined -> predefined;
        };
    }

    /** Returns the running containers on attachable networks that are not tasks. */
    public List<StandaloneAttachment> standaloneAttachments() throws RuntimeFailure {
        if (names.isEmpty()) {
            return List.of();
        }
        var filters = ContainerRequest.object();
        var wanted = filters.putArray("network");
        names.values().forEach(wanted::add);
        var attachments = new ArrayList<StandaloneAttachment>();
        for (var container : http.call(EngineCall.get("containers", "json").with("filters", filters.toString()))) {
            if (container.path("Labels").path(Labels.NODE).isMissingNode()) {
                http.find(EngineCall.get("containers", container.path("Id").asString(""), "json"))
                        .ifPresent(
                                inspected -> attachments.addAll(StandaloneAttachments.read(inspected, this::idByName)));
            }
        }
        return List.copyOf(attachments);
    }

    private Optional<NetworkId> idByName(String name) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(name))
                .map(entry -> new NetworkId(entry.getKey()))
                .findFirst();
    }
}
