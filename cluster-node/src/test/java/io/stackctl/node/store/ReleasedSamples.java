package io.stackctl.node.store;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The data that releases stored, for the tests of any module. The README in {@link #DIRECTORY} describes it. */
public final class ReleasedSamples {
    public static final Path DIRECTORY = Path.of("..", "cluster-node", "src", "test", "resources", "released")
            .toAbsolutePath()
            .normalize();

    /** Three managers of 1.5.0. The other samples have one node. */
    public static final String CLUSTER = "a3896ce-cluster";

    /** Anonymous volumes, single files and a host directory of 2.0.0, with the engine's volumes. */
    public static final String STORAGE = "bc34167-storage";

    /** Deriving a backup's key is slow on purpose. */
    private static final Map<String, ClusterState> BACKUPS = new ConcurrentHashMap<>();

    private ReleasedSamples() {}

    /** Every sample, so that a new one is tested without being listed. */
    public static List<String> names() throws IOException {
        try (Stream<Path> entries = Files.list(DIRECTORY)) {
            return entries.filter(entry -> Files.exists(entry.resolve("cluster.backup")))
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    public static Path file(String sample, String name) {
        return DIRECTORY.resolve(sample).resolve(name);
    }

    public static ClusterState backup(String sample) {
        return BACKUPS.computeIfAbsent(sample, ReleasedSamples::readBackup);
    }

    private static ClusterState readBackup(String sample) {
        try {
            return BackupFile.read(file(sample, "cluster.backup"), new Passphrase("test-passphrase"))
                    .state();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (StoreException failure) {
            throw new AssertionError("cannot read the backup of " + sample, failure);
        }
    }

    /** Returns the directory, into which it has unpacked the sample's archive. */
    public static Path unpack(String sample, String archive, Path directory) throws IOException {
        Files.createDirectories(directory);
        Commands.require(List.of("tar", "-xzf", file(sample, archive).toString(), "-C", directory.toString()));
        return directory;
    }

    /** The state after every node has reported this version, and the leader has raised the format. */
    public static ClusterState upgraded(ClusterState state) {
        return state.with(state.nodes()
                        .values()
                        .<Change>map(node -> new Change.PutNode(node.with(upgraded(node.description()), state.at())))
                        .toList())
                .with(new Change.PutSettings(state.settings().withFormat(LogFormat.HIGHEST)));
    }

    private static Node.Description upgraded(Node.Description old) {
        return new Node.Description(
                old.hostname(),
                old.platform(),
                old.nanoCpus(),
                old.memoryBytes(),
                old.generic(),
                LogFormat.HIGHEST,
                old.engine(),
                old.heapBytes(),
                old.dataPath(),
                true,
                old.networks(),
                old.attached(),
                old.syncError(),
                old.version(),
                List.of(),
                List.of());
    }
}
