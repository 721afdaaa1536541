package io.stackctl.node.agent.volume;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.StoredContainers;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.spec.Immutable;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.SyncOffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A read-only view of the volumes that have a standby, for when the engine is down and their tasks have exited. */
record OfflineVolumes(String directory) implements EngineVolumes {
    /** Beside {@code _data}, so that the engine deletes it with the volume. */
    private static final String LABELS = "stackctl-labels";

    /** Saves what {@link #open} and {@link #find} need, which only the engine knows. */
    static void record(Path index, EngineVolumes engine, List<String> names) throws IOException, RuntimeFailure {
        writeIfChanged(index, engine.directory().getBytes(StandardCharsets.UTF_8));
        for (String name : names) {
            Optional<Volume> volume = engine.find(name);
            if (volume.isPresent()) {
                SyncOffer labels = SyncOffer.newBuilder()
                        .addAllLabels(Pairs.toMessages(volume.get().labels()))
                        .build();
                writeIfChanged(VolumeDirectory.of(volume.get()).path().resolveSibling(LABELS), labels.toByteArray());
            }
        }
    }

    private static void writeIfChanged(Path file, byte[] content) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            DurableFiles.replace(file, content);
        }
    }

    static OfflineVolumes open(Path index) throws IOException {
        if (!Files.exists(index)) {
            throw new IOException("the engine is down, and no copy was made while it ran; start the engine");
        }
        return new OfflineVolumes(Files.readString(index));
    }

    @Override
    public Optional<Volume> find(String name) throws RuntimeFailure {
        try {
            Path volume = VolumeDirectory.locate(directory).resolve(name);
            if (Files.notExists(volume)) {
                return Optional.empty();
            }
            SyncOffer labels = SyncOffer.parseFrom(Files.readAllBytes(volume.resolve(LABELS)));
            return Optional.of(new Volume(
                    name,
                    "local",
                    directory + "/" + name + "/_data",
                    "",
                    Pairs.fromMessages(labels.getLabelsList()),
                    Immutable.emptyMap()));
        } catch (IOException failure) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "cannot read volume " + name + " while the engine is down: " + failure + "; start the engine");
        }
    }

    @Override
    public List<MountingContainer> mountingContainers(String name) throws RuntimeFailure {
        return containers().mounting(name);
    }

    @Override
    public List<MountingContainer> bindingContainers(String path) throws RuntimeFailure {
        return containers().binding(path);
    }

    private StoredContainers containers() throws RuntimeFailure {
        try {
            return new StoredContainers(VolumeDirectory.locate(
                    Path.of(directory).resolveSibling("containers").toString()));
        } catch (IOException failure) {
            throw StoredContainers.unreadable(failure);
        }
    }

    @Override
    public boolean isOffline() {
        return true;
    }

    @Override
    public List<Volume> list() throws RuntimeFailure {
        throw needsEngine();
    }

    @Override
    public Volume ensure(String name, Map<String, String> labels, Map<String, String> options) throws RuntimeFailure {
        throw needsEngine();
    }

    @Override
    public void remove(String name) throws RuntimeFailure {
        throw needsEngine();
    }

    private static RuntimeFailure needsEngine() {
        return new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "the engine is down; start it");
    }
}
