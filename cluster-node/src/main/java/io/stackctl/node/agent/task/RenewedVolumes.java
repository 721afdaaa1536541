package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The anonymous volumes of a plain service that last for one release. The release is part of the volume's name, so a
 * restart finds the volume again, and a new release gets a new one, even while the old task still runs.
 */
final class RenewedVolumes {
    /** Stands for the release of a container whose spec is no longer known. */
    static final String EARLIER_RELEASE = "0".repeat(SlotVolumeNames.RELEASE_DIGITS);

    /** Beside the data. Its time is when the engine had filled the volume from the image. */
    private static final String FILLED = "stackctl-filled";

    /** Beside the data. Its time is when a later release was told of this copy. */
    private static final String REPORTED = "stackctl-reported";

    private RenewedVolumes() {}

    /**
     * Identifies what a release changes about a container. The parts are listed one by one, because the result must be
     * the same in every version of stackctl.
     */
    static String release(ServiceSpec spec, String imageId) {
        ContainerSpec container = spec.container();
        var parts = new ArrayList<>(
                List.of(imageId, container.image(), Integer.toString(AnonymousVolumes.generationInNames(spec))));
        parts.addAll(container.command().entrypoint());
        parts.addAll(container.command().arguments());
        parts.addAll(new TreeSet<>(container.command().environment()));
        parts.add(container.command().user().orElse(""));
        TmpfsLabels.allLabels(container).forEach((key, value) -> parts.add(key + "=" + value));
        Stream.concat(container.secrets().stream(), container.configs().stream())
                .map(file -> file.target() + "="
                        + file.version().map(version -> version.value()).orElse(file.name()))
                .sorted()
                .forEach(parts::add);
        byte[] digest = Sha256.of(String.join("\0", parts).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest).substring(0, SlotVolumeNames.RELEASE_DIGITS);
    }

    /** Whether a task has changed the volume. True if that is unknown. */
    static boolean isWritten(Volume volume) {
        try {
            VolumeDirectory files = VolumeDirectory.of(volume);
            Path marker = files.path().resolveSibling(FILLED);
            if (Files.notExists(marker)) {
                return false; // No task has started on it.
            }
            FileTime filled = Files.getLastModifiedTime(marker);
            return files.hasEntry(entry -> entry.lastModifiedTime().compareTo(filled) > 0);
        } catch (IOException _) {
            return true;
        }
    }

    private static boolean hasServed(Volume volume) {
        return SlotVolumes.directory(volume)
                .filter(files -> ServedMark.of(files).exists())
                .isPresent();
    }

    /** Whether the previous copy must stay, because a task has served with it, and none has with the other files. */
    static boolean outranks(VolumeDirectory previous, VolumeDirectory other) throws IOException {
        return ServedMark.of(previous).exists() && !ServedMark.of(other).exists() && previous.hasFiles();
    }

    /** For a volume that the engine named. The image's files keep their times when the engine copies them. */
    static boolean hasFilesSinceCreation(Volume volume) throws IOException {
        try {
            Instant created = OffsetDateTime.parse(volume.createdAt()).toInstant();
            return VolumeDirectory.of(volume)
                    .hasEntry(entry -> !entry.isDirectory()
                            && !entry.lastModifiedTime().toInstant().isBefore(created));
        } catch (DateTimeParseException _) {
            return true;
        }
    }

    /** For a volume that receives another volume's files, which makes it the latest copy. */
    static void markWritten(VolumeDirectory files) throws IOException {
        Files.deleteIfExists(files.path().resolveSibling(REPORTED));
        Files.setLastModifiedTime(
                Files.write(files.path().resolveSibling(FILLED), new byte[0]), FileTime.from(Instant.EPOCH));
    }

    /**
     * Call this just before a container starts on the volume. Of the copies that other releases have written, it keeps
     * the latest, and the latest with which a task has served. Returns a message about the former, once.
     */
    static Optional<String> beforeStart(SlotVolumes slot, String path, String name) throws RuntimeFailure, IOException {
        var others = new ArrayList<Volume>();
        for (Volume volume : slot.engine().list()) {
            Optional<VolumeDirectory> files = slot.names().hasRenewed(volume.name(), path) && slot.mayUse(volume.name())
                    ? SlotVolumes.directory(volume)
                    : Optional.empty();
            if (files.isPresent() && volume.name().equals(name)) {
                Files.deleteIfExists(files.get().path().resolveSibling(REPORTED));
                if (Files.notExists(files.get().path().resolveSibling(FILLED))) {
                    Files.createFile(files.get().path().resolveSibling(FILLED));
                }
            } else if (files.isPresent() && isWritten(volume)) {
                others.add(volume);
            }
        }
        if (others.isEmpty()) {
            return Optional.empty();
        }
        var reported = new HashMap<Volume, Instant>();
        for (Volume other : others) {
            Path marker = VolumeDirectory.of(other).path().resolveSibling(REPORTED);
            reported.put(
                    other,
                    Files.exists(marker) ? Files.getLastModifiedTime(marker).toInstant() : Instant.MAX);
        }
        others.sort(Comparator.comparing((Volume other) -> reported.getOrDefault(other, Instant.MAX))
                .thenComparing(Volume::createdAt));
        Volume kept = others.removeLast();
        if (!hasServed(kept)) {
            others.reversed().stream()
                    .filter(RenewedVolumes::hasServed)
                    .findFirst()
                    .ifPresent(others::remove);
        }
        for (Volume older : others) {
            if (slot.engine().mountingContainers(older.name()).stream()
                    .allMatch(user -> user.isTask() && user.ended())) {
                slot.engine().remove(older.name());
            }
        }
        Path marker = VolumeDirectory.of(kept).path().resolveSibling(REPORTED);
        if (Files.exists(marker)) {
            return Optional.empty();
        }
        Files.createFile(marker);
        return Optional.of("this release renewed the anonymous volume at " + path
                + "; what the previous release wrote there is in volume " + kept.name());
    }
}
