package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.mount.HostFiles;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Optional;

/** Finds the data that a replica has written, and without which it has continued. */
final class LeftDataProblems {
    private LeftDataProblems() {}

    static void find(ClusterState state, Problems found) {
        for (ReplicaFiles files : state.replicaFiles()) {
            for (Location location : files.locations()) {
                if (location.leftBehind()) {
                    state.services()
                            .values()
                            .filter(service -> service.name().equals(files.service()) && !service.removing())
                            .forEach(service -> state.specs()
                                    .get(service.spec())
                                    .filter(spec -> isWanted(state, spec, location))
                                    .ifPresent(spec -> found.add(problem(state, service, spec, files, location))));
                }
            }
        }
    }

    /** False if the user has chosen to leave the data behind. */
    private static boolean isWanted(ClusterState state, ServiceSpec spec, Location location) {
        return state.settings().waitsForVolumes()
                && !AnonymousVolumes.isDisposable(spec)
                && (!location.isHostPath()
                        || (HostFiles.isMounted(spec, location)
                                && VolumeScheduler.holding(state, spec, List.of(location))
                                        .isPresent()));
    }

    private static Problem problem(
            ClusterState state, Service service, ServiceSpec spec, ReplicaFiles files, Location location) {
        return new Problem(
                ProblemKind.DATA_LEFT_BEHIND,
                service.id().value() + "/" + files.slot() + "/"
                        + location.node().value() + "/" + location.storage(),
                Problem.Severity.CRITICAL,
                service.name(),
                OwningStack.of(state, service),
                "replica " + files.slot() + " has continued without what an earlier task wrote at " + location.target()
                        + "; that data is in " + (location.isHostPath() ? "" : "volume ") + location.storage() + " on "
                        + VolumeReasons.name(state, location.node()),
                Remedy.of(remedy(state, spec, files.slot(), location)));
    }

    private static String remedy(ClusterState state, ServiceSpec spec, int slot, Location location) {
        String node = VolumeRemedies.nodeArgument(state, location.node());
        if (location.isHostPath()) {
            String hostname = VolumeReasons.name(state, location.node());
            return "to get it back, deploy with the constraint node.hostname == " + hostname
                    + "; once you have copied or given up the files, deploy with node.hostname != " + hostname;
        }
        String volume = location.storage();
        String giveUp = "; to give it up, run `stackctl volume rm --node " + node + " " + volume + "`";
        if (SlotVolumeNames.isLeftBehind(volume)) {
            String current = SlotVolumeNames.ofReplica(spec.name(), slot)
                    .data(AnonymousVolumes.generationInNames(spec), location.target());
            return "to get it back, run `stackctl volume export --node " + node + " " + volume
                    + " | stackctl volume import --replace " + current + "`, which keeps the present files in a copy"
                    + giveUp;
        }
        Optional<NodeId> present = state.volumes()
                .get(volume)
                .filter(known -> known.nodes().size() > 1)
                .flatMap(known -> known.claims().get(new LocalVolume.Claim(spec.name(), slot)));
        return "to get it back, run `stackctl volume move --use-existing "
                + present.map(from -> "--from " + VolumeRemedies.nodeArgument(state, from) + " ")
                        .orElse("")
                + volume + " " + node + "`, which keeps the present files in an old copy" + giveUp;
    }
}
