package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.wire.HostLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Puts a host in the place of a lost node. The old entry is removed last, so that a repeated run still finds its role and
 * labels. Its volume records are never changed, so tasks keep waiting for their data.
 *
 * @param volumes the volumes whose current copy is on the old node
 */
record Replacement(Host host, Node old, List<VolumeState> volumes) {
    /** Set together with the demotion of the old node. */
    private static final String WAS_MANAGER = "stackctl.replaced-manager";

    static Replacement of(Host host, Node old, ExistingCluster cluster) {
        var volumes = cluster.volumes().stream()
                .filter(volume -> volume.copies().stream()
                        .anyMatch(copy -> copy.isCurrent()
                                && copy.nodeId().equals(old.id().value())))
                .toList();
        return new Replacement(host, old, volumes);
    }

    boolean wasManager() {
        return old.role() == Node.Role.MANAGER || old.labels().containsKey(WAS_MANAGER);
    }

    String availability() {
        return old.availability().name().toLowerCase(Locale.ROOT);
    }

    List<String> describe() {
        var lines = new ArrayList<String>();
        lines.add("replace node " + old.description().hostname() + " ("
                + old.id().value() + "), which is down and will be removed permanently");
        labels().forEach((name, value) -> lines.add("keep its label " + name + "=" + value));
        if (old.availability() != Node.Availability.ACTIVE) {
            lines.add("keep its availability, " + availability());
        }
        lines.addAll(volumeWarnings());
        return lines;
    }

    List<String> volumeWarnings() {
        return volumes.stream()
                .map(volume -> "WARNING: volume " + volume.name()
                        + " was on the old node. After the replacement, bring its data back with: " + remedy(volume))
                .toList();
    }

    /** Names the copy, because a restore of the whole volume would also overwrite the other replicas' data. */
    private String remedy(VolumeState volume) {
        String id = old.id().value();
        if (host.facts().hasVolume(volume.name())) {
            return "stackctl volume move --use-existing --from " + id + " " + volume.name() + " "
                    + host.facts().hostname() + " (if the volume of that name on this host has the latest data)";
        }
        if (volume.standby().flatMap(VolumeStandby::copy).isPresent()) {
            return "stackctl volume promote " + volume.name();
        }
        boolean hasOtherCopies =
                volume.copies().stream().filter(VolumeState.Copy::isCurrent).count() > 1;
        return "stackctl backup restore " + (hasOtherCopies ? "--from " + id + " " : "") + volume.name();
    }

    /**
     * Takes the old node out of the quorum before the host joins. With both as voters, a failed join would leave two of
     * four managers. The cluster refuses a demotion that would cost its quorum.
     */
    void begin(ClusterClient cluster) throws CommandException, ClusterException, InterruptedException {
        boolean isStillDown = cluster.nodes().nodes().stream()
                .anyMatch(node -> node.id().equals(old.id()) && ExistingCluster.isDown(node));
        if (!isStillDown) {
            throw CommandException.error("node " + old.id().value() + " is no longer down, so it was not replaced");
        }
        if (old.role() == Node.Role.MANAGER) {
            var demotion = new SwarmClient.NodeUpdate(
                    Optional.empty(),
                    Optional.of(Node.Role.WORKER),
                    new TreeMap<>(Map.of(WAS_MANAGER, "true")),
                    List.of());
            var _ = cluster.swarm().update(old.id().value(), demotion);
        }
    }

    void finish(ClusterClient cluster) throws ClusterException, InterruptedException {
        cluster.swarm().remove(old.id().value(), /* force= */ false);
    }

    /** The labels that the new node inherits. */
    Map<String, String> labels() {
        var labels = HostLabels.forOtherHost(old.labels());
        labels.remove(WAS_MANAGER);
        return labels;
    }
}
