package io.stackctl.node.volume.sync;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.spec.Namespace;
import io.stackctl.storage.KeptNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The volumes in which a node keeps the data of {@code volume} that an import, a move or a promotion has replaced. */
public record KeptVolumes(EngineVolumes engine, String volume) {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The fingerprint with which the data of a kept volume was handed over; empty if it is not known to have been. */
    public static Optional<String> handover(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(KeptCopy.HANDOVER_LABEL));
    }

    /** Whether a move handed all of the volume's data over. That says nothing of what has become of it since. */
    public static boolean wasHandedOver(EngineVolumes.Volume copy) {
        try {
            Path data = VolumeDirectory.of(copy).path();
            return handover(copy.labels()).isPresent()
                    ? HandoverMarker.hasSameFiles(data)
                    : HandoverMarker.completedHandover(data).isPresent();
        } catch (IOException _) {
            return false;
        }
    }

    /** The volume whose data {@code name} keeps, or {@code name} itself. */
    public static String original(String name) {
        int end = name.lastIndexOf(KeptNames.REPLACED_INFIX);
        return end > 0 ? name.substring(0, end) : name;
    }

    public String nameAt(Instant time) {
        return prefix() + TIMESTAMP.format(time);
    }

    private String prefix() {
        return volume + KeptNames.REPLACED_INFIX;
    }

    VolumeDirectory directory() throws IOException, RuntimeFailure {
        return VolumeDirectory.of(present());
    }

    private EngineVolumes.Volume present() throws IOException, RuntimeFailure {
        return engine.find(volume).orElseThrow(() -> new IOException("volume " + volume + " has disappeared"));
    }

    /** Like {@link #replace}, for data that is not the current copy. It can expire only if it was handed over. */
    void replaceOldCopy(StagedCopy staged, String name) throws IOException, RuntimeFailure {
        var expiryLabels = new TreeMap<String, String>();
        HandoverMarker.completedHandover(directory().path()).ifPresent(fingerprint -> {
            expiryLabels.putAll(KeptCopy.Kind.REDUNDANT.label());
            expiryLabels.put(KeptCopy.HANDOVER_LABEL, fingerprint);
        });
        replace(staged, name, expiryLabels);
    }

    /** Activates the new data, and keeps the present data as the volume {@code name}. */
    void replace(StagedCopy staged, String name, Map<String, String> expiryLabels) throws IOException, RuntimeFailure {
        EngineVolumes.Volume present = present();
        var target = VolumeDirectory.of(present);
        Lineage lineage = Lineage.of(target.path());
        var labels = new TreeMap<>(present.labels());
        labels.keySet().retainAll(Set.of(Namespace.LABEL));
        labels.putAll(expiryLabels);
        var kept = VolumeDirectory.of(engine.ensure(name, labels, Map.of()));
        if (!kept.isEmpty()) {
            throw new IOException("volume " + name + " already has data; export and remove it");
        }
        try {
            staged.activateKeeping(target, kept);
        } catch (IOException failure) {
            // A failed exchange takes the directory away, and the engine needs it.
            Files.createDirectories(kept.path());
            if (kept.isEmpty()) {
                engine.remove(name);
            }
            throw new IOException(
                    "cannot keep the previous data of volume " + volume + ": " + failure.getMessage()
                            + "; save it with `stackctl volume export`, delete this node's copy, and try again",
                    failure);
        }
        if (!expiryLabels.isEmpty()) {
            HandoverMarker.write(kept.path());
            lineage.recordFor(kept.path());
        }
    }

    /** The kept volumes that are labeled to expire, oldest first. */
    List<KeptCopy> expiring() throws RuntimeFailure {
        return engine.list().stream()
                .filter(other -> other.name().startsWith(prefix())
                        && original(other.name()).equals(volume))
                .flatMap(other -> asExpiring(other).stream())
                .sorted(Comparator.comparing(KeptCopy::name))
                .toList();
    }

    private static Optional<KeptCopy> asExpiring(EngineVolumes.Volume other) {
        try {
            Path data = VolumeDirectory.of(other).path();
            return KeptCopy.Kind.of(other.labels()).map(kind -> new KeptCopy(other, kind, data));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
