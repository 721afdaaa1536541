package io.stackctl.node.member;

import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.mount.SocketMount;
import io.stackctl.node.member.host.NodeCleanup;
import io.stackctl.node.member.host.SecretsDirectory;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.volume.sync.KeptVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The resources left on this host by a node that no longer belongs to its cluster: containers, networks, the secrets
 * tmpfs and data files. Every cleanup step is idempotent.
 *
 * @param identity empty if only files are left
 */
record FormerNode(
        NodeConfig config,
        Function<Owner, ContainerRuntime> engines,
        Departure departure,
        Optional<NodeIdentity> identity) {
    private static final int MAX_LISTED_VOLUMES = 20;

    /** Returns empty if no departure is recorded. */
    static Optional<FormerNode> find(NodeConfig config, Function<Owner, ContainerRuntime> engines)
            throws StoreException {
        var departure = Departure.read(config.dataDirectory());
        return departure.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new FormerNode(config, engines, departure.get(), NodeIdentity.read(config.dataDirectory())));
    }

    boolean wasRemoved() {
        return departure.reason() == Departure.Reason.REMOVED;
    }

    /** Whether the node has a Raft log that its cluster may still need. Only an operator may delete it. */
    boolean hasProtectedRaftLog() {
        return wasRemoved() && Files.exists(config.dataDirectory().resolve(Membership.RAFT));
    }

    /**
     * Stops and removes the node's containers and networks, and unmounts its secrets and the Docker API socket for
     * tasks.
     *
     * @param grace the stop grace period for containers
     * @return what could not be removed, with reasons
     */
    List<String> cleanUp(Duration grace) {
        var leftovers = new ArrayList<String>();
        identity.ifPresent(node -> leftovers.addAll(cleanUpEngine(node, grace)));
        new SecretsDirectory(config.runDirectory()).unmount().ifPresent(leftovers::add);
        try {
            new SocketMount(config.dockerSocket()).remove();
        } catch (IOException failure) {
            leftovers.add("the tasks' Docker API socket (" + failure.getMessage() + ")");
        }
        return List.copyOf(leftovers);
    }

    private List<String> cleanUpEngine(NodeIdentity node, Duration grace) {
        try (var runtime = engines.apply(new Owner(node.cluster(), node.node()))) {
            runtime.describe();
            var cleanup = new NodeCleanup(runtime);
            if (grace.isPositive()) {
                cleanup.stop(grace);
            }
            var leftovers = cleanup.forceRemove();
            new Tunnels(node.node(), node.dataPath()).removeAll();
            new Firewall(node.node()).remove();
            new KernelOwner(config).clear();
            return leftovers;
        } catch (IOException failure) {
            return List.of("the nftables table (" + failure.getMessage() + ")");
        } catch (RuntimeFailure failure) {
            return List.of(failure.text() + "; this node's containers may still be running");
        }
    }

    /** Names the volumes that stay on the host. A worker cannot know which of them another node still has. */
    Optional<String> volumesWarning() {
        var unique = new ArrayList<String>();
        var moved = new ArrayList<String>();
        for (EngineVolumes.Volume volume : identity.map(this::localVolumes).orElse(List.of())) {
            (KeptVolumes.wasHandedOver(volume) ? moved : unique).add(volume.name());
        }
        var sentences = new ArrayList<String>();
        if (!unique.isEmpty()) {
            sentences.add("these volumes stay on this host, which may have their only copy: " + listed(unique)
                    + ". Keep its disk until you are sure that you no longer need them");
        }
        if (!moved.isEmpty()) {
            sentences.add((unique.isEmpty() ? "these" : "These")
                    + " old copies stay on this host, unchanged since their data moved to another node: "
                    + listed(moved)
                    + ". You need them only if the moved data has been lost or replaced since");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(". ", sentences));
    }

    private static String listed(List<String> names) {
        return String.join(
                        ", ", names.stream().sorted().limit(MAX_LISTED_VOLUMES).toList())
                + (names.size() > MAX_LISTED_VOLUMES ? " and " + (names.size() - MAX_LISTED_VOLUMES) + " more" : "");
    }

    private List<EngineVolumes.Volume> localVolumes(NodeIdentity node) {
        try (var runtime = engines.apply(new Owner(node.cluster(), node.node()))) {
            Optional<EngineVolumes> volumes = runtime.volumes();
            return volumes.isEmpty()
                    ? List.of()
                    : volumes.get().list().stream()
                            .filter(EngineVolumes.Volume::onNodeDisk)
                            .toList();
        } catch (RuntimeFailure _) {
            // The cleanup reports an engine that does not respond.
            return List.of();
        }
    }

    /**
     * Deletes the Raft log, keys and certificates. The identity is deleted separately and last, because it is needed to
     * find the containers.
     */
    void deleteData() throws StoreException {
        DataFiles.wipe(config.dataDirectory());
    }

    void deleteIdentity() throws StoreException {
        DataFiles.deleteIdentity(config.dataDirectory());
    }

    /** Returns the command that removes the containers manually. */
    String manualCleanupCommand() {
        return identity.map(
                        node -> "docker rm -f $(docker ps -aq --filter label=" + Labels.NODE + "=" + node.node() + ")")
                .orElse("");
    }

    /** Returns the message for clients that call this host. */
    String message() {
        return wasRemoved()
                ? "This node was removed from its swarm (" + departure.at().truncatedTo(ChronoUnit.SECONDS)
                        + "), and its tasks are being shut down. "
                        + (hasProtectedRaftLog()
                                ? "It was a manager and still has its Raft log. Delete the log with stackctl swarm leave, then "
                                        + "rejoin with: stackctl swarm join"
                                : "To rejoin, run: stackctl swarm join")
                : "This node has left its swarm.";
    }
}
