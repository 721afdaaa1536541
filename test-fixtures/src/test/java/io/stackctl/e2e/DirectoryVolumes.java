package io.stackctl.e2e;

import io.stackctl.compose.model.Volume;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.docker.EngineVolumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The volumes of a fake engine, stored in a directory with Docker's layout. Each holds its test data in one file. */
public final class DirectoryVolumes implements EngineVolumes {
    private final Map<String, Volume> byName = new ConcurrentSkipListMap<>();
    private final Path root;

    /** The containers that mount every volume. */
    public volatile List<MountingContainer> containers = List.of();

    /** What images have in a volume's one file, by image ID. Other images cannot be examined. */
    public final Map<String, String> imageRows = new ConcurrentSkipListMap<>();

    public DirectoryVolumes(Path root) throws IOException {
        this.root = Files.createDirectories(root);
    }

    public void write(String name, String rows) throws IOException {
        Files.writeString(Path.of(ensure(name, Map.of(), Map.of()).mountpoint(), "rows"), rows);
    }

    public String read(String name) throws IOException {
        Path file = Path.of(find(name).orElseThrow().mountpoint(), "rows");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    @Override
    public <T> Optional<T> examineImage(String image, String path, Function<Volume, Optional<T>> examination) {
        String rows = imageRows.get(image);
        if (rows == null) {
            return Optional.empty();
        }
        try {
            write(image, rows);
            return examination.apply(find(image).orElseThrow());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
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
        try {
            Path data = Files.createDirectories(root.resolve(name).resolve("_data"));
            return byName.computeIfAbsent(
                    name,
                    _ -> new Volume(name, "local", data.toString(), "", new TreeMap<>(labels), new TreeMap<>(options)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public List<MountingContainer> mountingContainers(String name) {
        return containers;
    }

    @Override
    public List<MountingContainer> bindingContainers(String path) {
        return List.of();
    }

    @Override
    public String directory() {
        return root.toString();
    }

    @Override
    public void remove(String name) {
        if (byName.remove(name) != null) {
            Commands.require(List.of("rm", "-r", root.resolve(name).toString()));
        }
    }
}
