package io.stackctl.plan;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Slot;
import io.stackctl.mount.Mounts;
import io.stackctl.plan.DataLosses.Finding;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.text.ImageName;
import io.stackctl.volume.VolumeMount;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which {@link DataLosses} need consent: those of written data that the request has not already given up. */
final class DetachHazards {
    private final PlanDraft draft;

    private DetachHazards(PlanDraft draft) {
        this.draft = draft;
    }

    static List<Hazard> of(PlanDraft draft) {
        var finder = new DetachHazards(draft);
        return DataLosses.newlyUnreachable(draft).stream()
                .flatMap(finding -> finder.hazard(finding).stream())
                .toList();
    }

    private Optional<Hazard> hazard(Finding finding) {
        MountContent data = finding.loss().data();
        boolean disposable = draft.planned.stream()
                .map(PlannedService::spec)
                .anyMatch(spec -> spec.name().equals(finding.service()) && AnonymousVolumes.isDisposable(spec));
        boolean renewed = (draft.options().renewAnonymousVolumes() || disposable)
                && AnonymousVolumeName.parse(finding.service(), data.volume()).isPresent();
        if (data.readOnly() || renewed) {
            return Optional.empty();
        }
        Optional<ServiceSpec> live = draft.liveService(finding.service()).map(draft.state()::spec);
        Optional<ServiceSpec> heir = draft.planned.stream()
                .map(PlannedService::spec)
                .filter(spec -> spec.name().equals(finding.service()))
                .findFirst()
                .or(() -> live.flatMap(pruned -> renamedTo(draft, pruned, data.target())));
        return heir.filter(spec -> live.isPresent()
                        ? finding.loss().kind() == DataLoss.Kind.HIDDEN || !keepsStorage(live.get(), spec, data)
                        : !continuesEarlierService(spec, data))
                .map(spec -> describe(live, spec, finding.loss()));
    }

    /** The new service that takes the place of a pruned one. If there is none, pruning is consent enough. */
    static Optional<ServiceSpec> renamedTo(PlanDraft draft, ServiceSpec pruned, String target) {
        var before = new MountTable(pruned);
        return draft.planned.stream()
                .filter(PlannedService::isNew)
                .map(PlannedService::spec)
                .filter(spec -> {
                    var after = new MountTable(spec);
                    if (mayRunSameProgram(pruned, spec)) {
                        return mountAt(spec, target).isPresent()
                                || after.volumes().stream().anyMatch(before.volumes()::contains);
                    }
                    return before.contents().stream()
                            .anyMatch(other -> !other.readOnly() && after.keepsAtItsPath(other));
                })
                .findFirst();
    }

    /** A built image is named after its service, so its name changes in a rename. */
    private static boolean mayRunSameProgram(ServiceSpec pruned, ServiceSpec added) {
        return repository(pruned).equals(repository(added))
                || (isNamedAfterService(pruned) && isNamedAfterService(added));
    }

    private static boolean isNamedAfterService(ServiceSpec spec) {
        return repository(spec).replace('-', '_').endsWith(spec.name().replace('-', '_'));
    }

    private static String repository(ServiceSpec spec) {
        return ImageName.parse(spec.container().image()).repository();
    }

    /** Whether the path still leads to the same host directory or device, or to the same volume as a disposable one. */
    private static boolean keepsStorage(ServiceSpec live, ServiceSpec wanted, MountContent data) {
        MountSpec before = mountAt(live, data.target()).orElse(null);
        MountSpec after = mountAt(wanted, data.target()).orElse(null);
        if (before instanceof MountSpec.Bind old && after instanceof MountSpec.Bind bind) {
            return MountContent.normalize(old.source()).equals(MountContent.normalize(bind.source()));
        }
        if (!(before instanceof MountSpec.Volume old && after instanceof MountSpec.Volume volume)) {
            return false;
        }
        boolean sameDevice = old.effectiveDriver().options().containsKey("device")
                && old.effectiveDriver().equals(volume.effectiveDriver());
        return (sameDevice && old.subpath().equals(volume.subpath()))
                || (Mounts.of(wanted, volume).disposable() && old.name().equals(volume.name()));
    }

    /**
     * Whether a service that is deployed again after its removal mounts what it had last. The records also name the
     * volumes that it gave up long before, so it is enough that it has used each of its present volumes.
     */
    private boolean continuesEarlierService(ServiceSpec spec, MountContent data) {
        List<VolumeMount> mounts = VolumeMount.of(spec);
        if (mounts.stream().anyMatch(mount -> mount.name().equals(data.volume()) && !mount.pinsToNode())) {
            return true;
        }
        List<VolumeMount> written = VolumeMount.of(spec, new Slot.Replica(1)).stream()
                .filter(mount -> mount.pinsToNode() && !mount.readOnly())
                .toList();
        var claim = new LocalVolume.Claim(spec.name(), 1);
        return !written.isEmpty()
                && written.stream()
                        .allMatch(mount -> draft.state()
                                .volumes()
                                .get(mount.name())
                                .flatMap(volume -> volume.claims().get(claim))
                                .isPresent());
    }

    private Hazard describe(Optional<ServiceSpec> live, ServiceSpec spec, DataLosses.Unreachable loss) {
        MountContent data = loss.data();
        String volume = data.volume();
        if (loss.kind() == DataLoss.Kind.HIDDEN) {
            return hazard(
                    volume,
                    spec.name() + " would get a new mount at " + loss.path() + ", which hides any files that volume "
                            + volume + " has there",
                    List.of("To keep the data, remove that mount, or copy the files into it first. To save them, run:  "
                            + DiscardedVolumes.copyCommand(live.orElse(spec).name(), loss.path())));
        }
        Optional<MountContent> replacement = replacement(spec, data);
        if (replacement.isEmpty()) {
            String place = data.target().isEmpty() ? "" : " at " + data.target();
            return hazard(
                    volume,
                    spec.name() + " would no longer find its data" + place + "; it is in " + volume,
                    restoreMount(live, data));
        }
        String other = replacement.get().volume();
        boolean empty = replacement.get().transferable() && !isRecorded(other);
        return hazard(
                volume,
                spec.name() + " would start on the " + (empty ? "empty " : "") + "volume " + other + "; its data is in "
                        + volume,
                keyInFile(spec, other)
                        .filter(_ -> empty && data.transferable())
                        .map(key -> List.of("To keep the data, write:  " + key + ": {name: " + volume + "}"))
                        .orElseGet(() -> restoreMount(live, data)));
    }

    /** The one volume that takes the place of the data. The path of a removed service's data is unknown. */
    private Optional<MountContent> replacement(ServiceSpec spec, MountContent data) {
        var mounts = new MountTable(spec);
        List<MountContent> candidates = data.target().isEmpty()
                ? mounts.contents().stream()
                        .filter(content -> !content.readOnly() && !isRecorded(content.volume()))
                        .toList()
                : mounts.at(data.target());
        return candidates.size() == 1 && mounts.firstMountOf(data.volume()).isEmpty()
                ? Optional.of(candidates.getFirst())
                : Optional.empty();
    }

    private boolean isRecorded(String volume) {
        return draft.state()
                .volumes()
                .get(volume)
                .filter(known -> !known.copies().isEmpty())
                .isPresent();
    }

    /** The volume's key in the compose file; empty unless the stack gave the volume its name. */
    private Optional<String> keyInFile(ServiceSpec spec, String volume) {
        String prefix = draft.stackName() + "_";
        boolean declared = spec.container().mounts().stream()
                .anyMatch(mount -> mount instanceof MountSpec.Volume named
                        && named.name().equals(Optional.of(volume))
                        && !ArchiveConfigs.isProjectVolume(named));
        return declared && volume.startsWith(prefix)
                ? Optional.of(volume.substring(prefix.length()))
                : Optional.empty();
    }

    private static List<String> restoreMount(Optional<ServiceSpec> live, MountContent data) {
        MountSpec mount = live.flatMap(spec -> mountAt(spec, data.target())).orElse(null);
        String advice = "To keep the data, leave the mount at " + data.target() + " as it was:  ";
        if (mount instanceof MountSpec.Bind bind) {
            return List.of(advice + ComposeLines.bind(bind.source(), bind.target()));
        }
        if (!(mount instanceof MountSpec.Volume volume)) {
            return List.of("To keep the data, mount " + data.volume()
                    + " again. To see where it is, run:  stackctl volume inspect "
                    + DiscardedVolumes.quoted(data.volume()));
        }
        ServiceSpec spec = live.orElseThrow();
        // A mount without a name in the file has a generated one here.
        MountSpec.Volume written =
                spec.container().mounts().contains(volume) ? volume : MountSpec.Volume.anonymous(volume.target());
        String stack = Namespace.of(spec).orElse("");
        return Stream.concat(
                        Stream.of(advice + ComposeLines.mount(stack, written)),
                        ComposeLines.declaration(stack, written)
                                .map(entry -> "The top-level volumes must declare it, as in:  " + entry)
                                .stream())
                .toList();
    }

    private static Hazard hazard(String volume, String harm, List<String> remedies) {
        return new Hazard(Hazard.Kind.DETACH, volume, harm, remedies);
    }

    private static Optional<MountSpec> mountAt(ServiceSpec spec, String path) {
        return AnonymousVolumes.mounts(spec).stream()
                .filter(mount -> MountContent.normalize(mount.target()).equals(path))
                .findFirst();
    }
}
