package io.stackctl.plan;

import io.stackctl.mount.Mounts;
import io.stackctl.release.RunTemplates;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the services whose updates begin to run the old and the new version on one writable volume. */
final class OverlapHazards {
    /** A name with one of these placeholders differs between a task and its replacement. */
    private static final Pattern PER_TASK = Pattern.compile("\\{\\{[^}]*\\.Task\\.(ID|Name)\\b");

    private OverlapHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        return draft.planned.stream()
                .filter(service -> service.changesVersion() && startsFirst(service.spec()))
                .flatMap(service -> writtenVolume(service.spec())
                        .filter(_ -> isFirstOverlap(service))
                        .map(volume -> hazard(service.spec().name(), volume))
                        .stream())
                .toList();
    }

    /**
     * Whether the change sets start-first, or gives a start-first service its first volume. Only a volume that the file
     * names counts for the latter, because an unchanged project can gain the others.
     */
    private static boolean isFirstOverlap(PlannedService service) {
        Optional<ServiceSpec> live = service.liveSpec().filter(OverlapHazards::startsFirst);
        return live.isEmpty()
                || (writtenVolume(live.get()).isEmpty()
                        && service.spec().container().mounts().stream()
                                .anyMatch(mount -> isNamedAndWritten(service.spec(), mount)));
    }

    private static boolean isNamedAndWritten(ServiceSpec spec, MountSpec mount) {
        return mount instanceof MountSpec.Volume volume
                && volume.name().isPresent()
                && Mounts.of(spec, mount).writesData()
                && !ConcurrentMounts.includes(spec, mount.target())
                && !ArchiveConfigs.isProjectVolume(volume);
    }

    private static boolean startsFirst(ServiceSpec spec) {
        return !spec.mode().job()
                && RunOnce.source(spec).isEmpty()
                && !RunTemplates.isTemplate(spec)
                && spec.order(spec.update()) == Rollout.Order.START_FIRST;
    }

    private static Optional<String> writtenVolume(ServiceSpec spec) {
        return MountContent.of(spec).stream()
                .filter(content -> !content.readOnly()
                        && !ConcurrentMounts.includes(spec, content.target())
                        && !PER_TASK.matcher(content.volume()).find())
                .map(MountContent::volume)
                .findFirst();
    }

    private static Hazard hazard(String service, String volume) {
        return new Hazard(
                Hazard.Kind.OVERLAP,
                service,
                service + " would update with order start-first, so two versions would write volume " + volume
                        + " at the same time",
                List.of(
                        "Unless the program supports that, which most databases do not, write:  order: stop-first",
                        "If it does, as with uploads, give the volume:  x-concurrent: true"));
    }
}
