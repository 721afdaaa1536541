package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.Aside;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.agent.volume.VolumeOrigin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.option.TmpfsLabels;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.spec.SystemPaths;
import io.stackctl.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives the data in a container's {@linkplain SlotVolumeNames#isFormer former volumes} a lasting name. Earlier releases let the engine
 * name such a volume, which is deleted with its container, or named it for one release. The caller holds the replica's lock.
 */
record FormerVolumes(SlotVolumes slot, ImageContents images) {
    /**
     * Moves the data of an ended task to the replica's volume, or, if that has other data or is another task's, out of the container's
     * reach. Returns the volume that has the data afterward; empty if there is no data.
     *
     * @param superseded whether the replica's volume belongs to a task that runs, or that has ended later
     */
    Optional<String> takeOver(String task, String image, int generation, String path, String name, boolean superseded)
            throws RuntimeFailure, IOException {
        VolumeDirectory source =
                slot.directory(name).filter(found -> !found.isGivenUp()).orElse(null);
        if (source == null || SystemPaths.lastsForOneTask(path)) {
            return Optional.empty();
        }
        VolumeOrigin known = VolumeOrigin.of(source);
        VolumeOrigin.Image filledBy = images.describe(
                image, known.last().map(VolumeOrigin.Image::release).orElse(""), path, known);
        if (!known.withFill(filledBy, Set.of()).hasData(source.path())) {
            return Optional.empty();
        }
        String lasting = slot.names().data(generation, path);
        if (!superseded && slot.mayUse(lasting) && !slot.hasData(lasting)) {
            VolumeDirectory target = slot.ensure(lasting);
            Aside.create(target, Aside.NOBODY, task);
            slot.endOverlaps(target, path, _ -> false);
            VolumeOrigin.of(target).withLast(filledBy).store(target);
            source.moveTo(target);
            return Optional.of(lasting);
        }
        if (SlotVolumeNames.isRenewed(name) || SystemPaths.isTemporary(path)) {
            return Optional.of(name);
        }
        String leftBehind = slot.names().leftBehind(task, path);
        source.moveTo(slot.ensure(leftBehind));
        return Optional.of(leftBehind);
    }

    /** The name that 2.0.0 gave the volume at the path for this release. Do not change it: existing volumes are found by it. */
    String renewedName(ServiceSpec spec, String imageId, String path) {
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
        return slot.names()
                .renewed(HexFormat.of().formatHex(digest).substring(0, SlotVolumeNames.RELEASE_DIGITS), path);
    }
}
