package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that messages recommend for one copy of a volume.
 *
 * @param node selects the copy if the volume has several, because the commands refuse to guess
 */
public record VolumeRemedies(String volume, Optional<String> node) {
    public static VolumeRemedies ofOnlyCopy(String volume) {
        return new VolumeRemedies(volume, Optional.empty());
    }

    public static VolumeRemedies of(ClusterState state, String volume, NodeId node) {
        return ofAny(state, volume, List.of(node));
    }

    /** For a node that {@code saved} has, but the restored cluster knows only by its ID. */
    public static VolumeRemedies ofRemovedNode(ClusterState saved, String volume, NodeId node) {
        return new VolumeRemedies(volume, of(saved, volume, node).node().map(_ -> node.value()));
    }

    /** With several candidates, the commands have a placeholder for the user's choice. */
    public static VolumeRemedies ofAny(ClusterState state, String volume, Collection<NodeId> candidates) {
        int copies =
                state.volumes().get(volume).map(known -> known.nodes().size()).orElse(0);
        if (copies < 2) {
            return ofOnlyCopy(volume);
        }
        String node = candidates.size() == 1
                ? nodeArgument(state, candidates.iterator().next())
                : "SOURCE";
        return new VolumeRemedies(volume, Optional.of(node));
    }

    /** Returns the hostname if it identifies the node, and otherwise the ID. A host that rejoins has two nodes. */
    public static String nodeArgument(ClusterState state, NodeId id) {
        String hostname = hostname(state, id);
        return hostname.isEmpty() || namesakes(state, id).findAny().isPresent() ? id.value() : hostname;
    }

    /** Whether a ready node has the same hostname, and so may have this node's disk. */
    public static boolean mayHaveRejoined(ClusterState state, NodeId id) {
        return namesakes(state, id).anyMatch(other -> other.status().state() == Node.State.READY);
    }

    private static Stream<Node> namesakes(ClusterState state, NodeId id) {
        String hostname = hostname(state, id);
        return state.nodes()
                .values()
                .filter(other ->
                        !other.id().equals(id) && other.description().hostname().equals(hostname));
    }

    private static String hostname(ClusterState state, NodeId id) {
        return state.nodes()
                .get(id)
                .map(found -> found.description().hostname())
                .orElse("");
    }

    public String move() {
        return "move the data with `stackctl volume move " + copy("--from") + " NODE`";
    }

    public String copyByHand() {
        return "stop its services, copy its host directories and volumes to another node, and switch to them with"
                + " `stackctl volume move --use-existing " + copy("--from") + " NODE`";
    }

    /** Unites a volume that has a copy in use on {@code target} too. */
    public String join(String target) {
        return "if the tasks can share their files, as databases cannot, switch them to the copy on " + target
                + " with `stackctl volume move --use-existing " + copy("--from") + " " + target
                + "`, which keeps the other files in an old copy that you can save with " + export();
    }

    public String retire() {
        return "turn it into an old copy with `stackctl volume forget " + copy("--node") + "`, which deletes nothing";
    }

    public String export() {
        return "`stackctl volume export -o " + volume + ".tar " + copy("--node") + "`";
    }

    public String forget() {
        return "abandon the data with `stackctl volume forget " + copy("--node") + "`";
    }

    public String reclaimOrForget() {
        return "if its host has rejoined, run `stackctl volume move " + copy("--from")
                + " NODE --use-existing`, or else " + forget();
    }

    private String copy(String option) {
        return node.map(name -> option + " " + name + " ").orElse("") + volume;
    }

    /** The way out for a service that may leave its anonymous volumes, host paths and project files behind. */
    public static String markDisposable(ServiceSpec spec) {
        return "add " + MountSpec.Volume.DISPOSABLE_LABEL + "=true to "
                + (Namespace.of(spec).isPresent() ? "deploy.labels" : "the service's labels")
                + ", which starts the service without that data, and discards its data from then on";
    }
}
