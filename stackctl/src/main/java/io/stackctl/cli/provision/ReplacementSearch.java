package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.mount.Mounts;
import io.stackctl.report.ServiceState;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.MountSpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.wire.HostLabels;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the node that a host replaces, and reports why replacing it would be unsafe.
 *
 * @param nodeAdd the {@code node add} command for this cluster, with the user's options
 */
record ReplacementSearch(Host host, ExistingCluster cluster, Problems problems, Supplier<CommandHint> nodeAdd) {
    Optional<Replacement> find(ReplaceOptions options) {
        Optional<Node> found = options.node.isEmpty() ? recognize() : lookUp(options.node);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var replacement = Replacement.of(host, found.get(), cluster);
        String id = found.get().id().value();
        if (!ExistingCluster.isDown(found.get())) {
            problems.add(host, "cannot replace node " + id + ", which is not down; try again when it is");
        }
        if (host.facts().hasContainersOf(id)) {
            problems.add(
                    host,
                    "still has containers of its old node, which may write to its volumes; run there: docker rm -f $(docker ps -aq --filter label=io.stackctl.node="
                            + id + "); docker network prune");
        }
        if (!options.allowEmptyVolumes && !host.facts().isMember()) {
            refuseEmptyVolumes(replacement);
        }
        return Optional.of(replacement);
    }

    private List<Node> otherNodes() {
        return cluster.nodes().stream().filter(node -> !host.is(node)).toList();
    }

    private Optional<Node> lookUp(String name) {
        var found = NodesNamed.of(otherNodes(), name);
        boolean isAlreadyReplaced = found.all().isEmpty() && host.facts().isMember();
        if (found.only().isEmpty() && !isAlreadyReplaced) {
            problems.add(found.ambiguity().orElse("--replace: node " + name + " not found"));
        }
        return found.only();
    }

    /** An address or a name alone proves nothing: providers reuse addresses, and images have default hostnames. */
    private Optional<Node> recognize() {
        var same = otherNodes().stream()
                .filter(node -> hasAddressOf(node) && hasNameOf(node))
                .toList();
        if (same.size() == 1) {
            return Optional.of(same.getFirst());
        }
        for (var node : otherNodes()) {
            if (!ExistingCluster.isDown(node) || !(hasAddressOf(node) || hasNameOf(node))) {
                continue;
            }
            String text = "has the " + (hasAddressOf(node) ? "address" : "name") + " of node "
                    + node.description().hostname()
                    + ", which is down; to replace that node, run "
                    + nodeAdd.get()
                            .withOption("--replace", node.id().value())
                            .withOperands(List.of(host.shell().address().toString()))
                            .text();
            // The other managers would keep sending that manager's Raft traffic to this host.
            if (hasAddressOf(node) && node.role() == Node.Role.MANAGER) {
                problems.add(host, text);
            } else {
                problems.warn(host, text);
            }
        }
        return Optional.empty();
    }

    private boolean hasAddressOf(Node node) {
        String address = NodeAddresses.of(node);
        return host.facts().addresses().stream()
                .anyMatch(own -> own.ip().toString().equals(address));
    }

    private boolean hasNameOf(Node node) {
        return host.facts().hostname().equals(node.description().hostname())
                || host.shell().address().toString().equals(node.labels().get(HostLabels.SSH));
    }

    private void refuseEmptyVolumes(Replacement replacement) {
        for (var service : cluster.services()) {
            if (service.service().stopped()
                    || !Constraints.match(service.spec().placement().constraints(), replacement.old())) {
                continue;
            }
            for (var mount : VolumeMount.of(service.spec())) {
                if (startsEmpty(service, mount, replacement)) {
                    problems.add(
                            host,
                            "service " + service.name() + " would start here without the data of volume "
                                    + mount.name() + "; run stackctl stop " + service.name()
                                    + " and restore the volume after the replacement, or pass --allow-empty-volumes");
                }
            }
        }
    }

    /** A task waits for its data, unless its service is global or the cluster has volume failover. */
    private boolean startsEmpty(ServiceState service, VolumeMount mount, Replacement replacement) {
        if (mount.readOnly() || host.facts().hasVolume(mount.name()) || isDisposable(service, mount)) {
            return false;
        }
        boolean wasOnOldNode =
                replacement.volumes().stream().anyMatch(volume -> volume.name().equals(mount.name()));
        return service.spec().mode().onEachNode() || (cluster.volumeFailover() && wasOnOldNode);
    }

    private static boolean isDisposable(ServiceState service, VolumeMount mount) {
        return service.spec().container().mounts().stream()
                .anyMatch(declared -> declared instanceof MountSpec.Volume volume
                        && Mounts.of(service.spec(), volume).disposable()
                        && VolumeMount.refersTo(service.spec(), volume, mount.name()));
    }
}
