package io.stackctl.cli;

import io.stackctl.compose.model.Volume;
import io.stackctl.node.docker.EngineVolumes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The named volumes of a fake engine, which all share one mount point. */
public final class FakeVolumes implements EngineVolumes {
    final Map<String, Volume> byName = new ConcurrentSkipListMap<>();
    private final Supplier<Path> mountpoint;

    public FakeVolumes(Supplier<Path> mountpoint) {
        this.mountpoint = mountpoint;
    }

    public void create(String name, Map<String, String> labels) {
        var _ = ensure(name, labels, Map.of());
    }

    @Override
    public List<Volume> list() {
        return List.copyOf(byName.values());
    }

    @Override
    public Optional<Volume> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    @Override
    public Volume ensure(String name, Map<String, String> labels, Map<String, String> options) {
        return byName.computeIfAbsent(
                name,
                _ -> new Volume(
                        name, "local", mountpoint.get().toString(), "", new TreeMap<>(labels), new TreeMap<>(options)));
    }

    @Override
    public List<MountingContainer> mountingContainers(String name) {
        return List.of();
    }

    @Override
    public List<MountingContainer> bindingContainers(String path) {
        return List.of();
    }

    @Override
    public void remove(String name) {
        byName.remove(name);
    }

    @Override
    public String directory() {
        return "";
    }
}
