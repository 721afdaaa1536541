package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SwapObstacles;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.node.volume.sync.Lineage;
import io.stackctl.spec.Namespace;
import io.stackctl.storage.KeptNames;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A volume of the engine. It is not created before its data is ready, so that no task can start on it while it is empty. */
record VolumeTarget(EngineVolumes engine, UsedVolumes used, Scratch scratch, VolumeRestore command)
        implements RestoreTarget {
    @Override
    public Optional<VolumeDirectory> find() throws IOException, RuntimeFailure {
        var volume = engine.find(command.getName());
        return volume.isEmpty() ? Optional.empty() : Optional.of(VolumeDirectory.of(volume.get()));
    }

    @Override
    public Optional<String> swapObstacle() throws IOException, RuntimeFailure {
        var options = engine.find(command.getName())
                .map(EngineVolumes.Volume::options)
                .orElseGet(() -> Pairs.fromMessages(command.getOptionsList()));
        if (options.containsKey("device")) {
            throw new IOException("volume " + command.getName()
                    + " has a device option, so the engine does not store its data; use `restic restore`");
        }
        if (options.containsKey("size")) {
            return Optional.of("has a size quota");
        }
        var directory = find();
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        var obstacle = SwapObstacles.of(directory.get().path());
        return obstacle.isPresent() || scratch.sharesFileSystem(directory.get().path())
                ? obstacle
                : Optional.of("has its own file system");
    }

    @Override
    public Path stagingDirectory() {
        return scratch.path().resolve("restored");
    }

    @Override
    public List<EngineVolumes.MountingContainer> containers() throws RuntimeFailure {
        return engine.mountingContainers(command.getName());
    }

    @Override
    public void requireRoomToKeep() throws IOException, RuntimeFailure {
        String prefix = command.getName() + KeptNames.REPLACED_INFIX;
        if (engine.list().stream()
                        .filter(other -> other.name().startsWith(prefix))
                        .count()
                >= BackupLimits.MAX_REPLACED_COPIES) {
            throw new IOException("the node already keeps " + BackupLimits.MAX_REPLACED_COPIES + " volumes named "
                    + prefix + "*; remove some with `stackctl volume rm`");
        }
    }

    @Override
    public void fill(Fill fill) throws IOException, RuntimeFailure {
        var existing = find();
        if (existing.isPresent()) {
            // The directory stays the same, but no longer has the writes that a move brought.
            Lineage.UNKNOWN.recordFor(existing.get().path());
            fill.into(existing.get());
        } else {
            create(
                    command.getName(),
                    Pairs.fromMessages(command.getLabelsList()),
                    Pairs.fromMessages(command.getOptionsList()),
                    fill);
        }
        used.recordAsOriginal(command.getName());
    }

    @Override
    public void replace(StagedCopy staged, String suffix) throws IOException, RuntimeFailure {
        var volume = engine.find(command.getName())
                .orElseThrow(() -> new IOException("volume " + command.getName() + " has disappeared"));
        var labels = Pairs.fromMessages(command.getLabelsList());
        labels.putAll(volume.labels());
        labels.keySet().retainAll(Set.of(Namespace.LABEL));
        create(
                volume.name() + suffix,
                labels,
                Map.of(),
                kept -> staged.activateKeeping(VolumeDirectory.of(volume), kept));
        used.recordAsOriginal(volume.name());
    }

    @Override
    public Optional<Kept> kept(String suffix) throws IOException, RuntimeFailure {
        var volume = engine.find(command.getName() + suffix);
        return volume.isEmpty()
                ? Optional.empty()
                : Optional.of(new Kept(volume.get().name(), VolumeDirectory.of(volume.get())));
    }

    @Override
    public void discard(Kept kept) throws RuntimeFailure {
        engine.remove(kept.name());
    }

    @Override
    public Path receiptFile(VolumeDirectory directory) {
        return directory.path().resolveSibling("stackctl-restored");
    }

    private void create(String name, Map<String, String> labels, Map<String, String> options, Fill fill)
            throws IOException, RuntimeFailure {
        var directory = VolumeDirectory.of(engine.ensure(name, labels, options));
        try {
            fill.into(directory);
        } catch (IOException failure) {
            if (Files.notExists(directory.path()) || directory.isEmpty()) {
                engine.remove(name);
            }
            throw failure;
        }
    }
}
