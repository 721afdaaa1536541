package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.VolumeBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Presents host directories as volumes of the engine, so that a backup treats both alike.
 *
 * @param paths the path on the host, by volume name
 * @param located the path through which this process reaches the directory, by volume name
 */
record HostDirectoryVolumes(EngineVolumes engine, Map<String, String> paths, Map<String, Path> located)
        implements EngineVolumes {
    static EngineVolumes of(EngineVolumes engine, VolumeBackup command) throws IOException {
        Map<String, String> paths = Pairs.fromMessages(command.getHostPathsList());
        Map<String, Path> located = new TreeMap<>();
        try {
            for (var entry : paths.entrySet()) {
                located.put(entry.getKey(), locate(engine, entry.getValue()));
            }
        } catch (RuntimeFailure failure) {
            throw new IOException(failure.text(), failure);
        }
        return new HostDirectoryVolumes(engine, paths, located);
    }

    /**
     * Resolves the path from the root under which the engine's volumes are, because a daemon in a container has
     * directories such as /srv of its own.
     */
    static Path locate(EngineVolumes engine, String path) throws IOException, RuntimeFailure {
        String volumes = engine.directory();
        Path directory = belowHostRoot(engine, path);
        boolean onHost = directory.equals(Path.of(path));
        if (!Files.isDirectory(directory)) {
            throw new IOException(path + " is not a directory on the node; x-backup needs a bind mount of a directory");
        }
        Path resolved = onHost ? directory.toRealPath() : directory;
        if (VolumeDirectory.locate(volumes).startsWith(resolved)) {
            throw new IOException(path + " contains the engine's volumes; bind only the directory that has the data");
        }
        return resolved;
    }

    /** Like {@link #locate}, for a path that may not exist. */
    static Path belowHostRoot(EngineVolumes engine, String path) throws IOException, RuntimeFailure {
        String volumes = engine.directory();
        return Path.of(
                VolumeDirectory.locate(volumes).equals(Path.of(volumes)) ? path : VolumeDirectory.HOST_ROOT + path);
    }

    @Override
    public Optional<Volume> find(String name) throws RuntimeFailure {
        Path path = located.get(name);
        return path == null
                ? engine.find(name)
                : Optional.of(new Volume(name, "local", path.toString(), "", new TreeMap<>(), new TreeMap<>()));
    }

    @Override
    public List<MountingContainer> mountingContainers(String name) throws RuntimeFailure {
        String path = paths.get(name);
        return path == null ? engine.mountingContainers(name) : engine.bindingContainers(path);
    }

    @Override
    public List<MountingContainer> bindingContainers(String path) throws RuntimeFailure {
        return engine.bindingContainers(path);
    }

    @Override
    public List<Volume> list() throws RuntimeFailure {
        return engine.list();
    }

    @Override
    public Volume ensure(String name, Map<String, String> labels, Map<String, String> options) throws RuntimeFailure {
        return engine.ensure(name, labels, options);
    }

    @Override
    public String directory() throws RuntimeFailure {
        return engine.directory();
    }

    @Override
    public void remove(String name) throws RuntimeFailure {
        engine.remove(name);
    }
}
