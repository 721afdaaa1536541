package io.stackctl.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares incremental backups of one volume with plain restic's, on one node and in one run. */
final class IncrementalMeasurements {
    private static final List<String> DEFAULT_SIZES = List.of("100000", "1000000", "5120M");
    private static final Duration LIMIT = Duration.ofHours(1);
    private static final int FILES_PER_DIRECTORY = 1000;
    private static final int SMALL_FILE_BYTES = 100;
    private static final int LARGE_FILE_MEBIBYTES = 16;
    private static final String STACK = """
    services:
      files:
        image: %s
        command: [sh, -c, "while :; do [ ! -e /data/log ] || date >> /data/log; usleep 100000; done"]
        volumes: [data:/data]
        deploy: {update_config: {monitor: 1s}}
      empty:
        image: %1$s
        command: [sleep, "99999"]
        volumes: [none:/data]
        deploy: {update_config: {monitor: 1s}}
    volumes: {data: {}, none: {}}
    """.formatted(TestImages.BOX);

    private final LabCluster cluster;
    private final Member node;
    private final ResultTable table;
    private final boolean largeFiles;
    private final int amount;
    private final String column;
    private final Path repository;
    private final Path passphrase;

    private IncrementalMeasurements(LabCluster cluster, ResultTable table, String size) {
        this.cluster = cluster;
        this.node = cluster.member(1);
        this.table = table;
        this.largeFiles = size.endsWith("M");
        this.amount = Integer.parseInt(size.replace("M", ""));
        this.column = String.format(Locale.ROOT, largeFiles ? "%,d MiB" : "%,d files", amount);
        this.repository = node.host().directory().resolve("repository");
        this.passphrase = node.write("passphrase", "a long enough passphrase\n");
    }

    /** A size is a number of small files, or a number of mebibytes followed by M. */
    static void measure(ResultTable table, List<String> sizes) throws IOException, InterruptedException {
        for (var size : sizes.isEmpty() ? DEFAULT_SIZES : sizes) {
            try (var cluster = LabCluster.found(1, 0)) {
                new IncrementalMeasurements(cluster, table, size).measure();
            }
        }
    }

    private void measure() throws IOException, InterruptedException {
        node.good("backup", "repository", "add", "--passphrase-file=" + passphrase, "local", repository.toString());
        cluster.deployed(node, "app", STACK);
        var dataRoot = Path.of(node.host().engine().client().infoCmd().exec().getDockerRootDir());
        var volume = dataRoot.resolve("volumes/app_data/_data");
        try {
            fill(volume);
            backUp("`backup now` of an empty volume", "app_none");
            backUp("First `backup now`", "app_data");
            backUp("`backup now`, nothing changed", "app_data");
            var snapshot = recordPause("Pause, nothing changed");

            // The mirror has the same files as the volume. It also has a snapshot, which saves a second full backup.
            var mirror = Path.of(snapshot.path("paths").path(0).asString());
            assertThat(mirror)
                    .as("the mirror, which a node keeps only with enough free space")
                    .exists();
            String key = keyId();
            long begin = System.nanoTime();
            Commands.require(
                    List.of(
                            "env",
                            "-C",
                            mirror.resolveSibling("").toString(),
                            "restic",
                            "--no-cache",
                            "-r",
                            repository.toString(),
                            "-p",
                            passphrase.toString(),
                            "--key-hint=" + key,
                            "backup",
                            "--parent",
                            snapshot.path("id").asString(),
                            "app_data"),
                    LIMIT);
            table.addSince("Plain `restic backup`, nothing changed", column, begin);

            Files.createFile(volume.resolve("log"));
            backUp("`backup now`, one file being written", "app_data");
            recordPause("Pause, one file being written");
            // Stored now, so that a failure of the cleanup or of another size does not lose these results.
            if (!table.commit().isEmpty()) {
                table.writeColumns(ResultPages.file("incremental"));
            }
        } finally {
            // The lab's own cleanup has too short a time limit for millions of files.
            Commands.require(
                    List.of(
                            "sh",
                            "-c",
                            "rm -rf \"$0\"/d* & rm -rf \"$1\"/stackctl-scratch-*; wait",
                            volume.toString(),
                            dataRoot.toString()),
                    LIMIT);
        }
    }

    /** Without it, plain restic may first try the nodes' key, which takes half a second. */
    private String keyId() {
        return restic("key", "list").stream()
                .map(String::strip)
                .filter(line -> line.startsWith("*"))
                .map(line -> line.substring(1, line.indexOf(' ')))
                .findFirst()
                .orElseThrow();
    }

    private List<String> restic(String... arguments) {
        var command = new ArrayList<>(
                List.of("restic", "--no-cache", "-r", repository.toString(), "-p", passphrase.toString()));
        command.addAll(List.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }

    private void fill(Path volume) throws IOException {
        var random = new SplittableRandom(1);
        var content = new byte[largeFiles ? LARGE_FILE_MEBIBYTES << 20 : SMALL_FILE_BYTES];
        int count = largeFiles ? amount / LARGE_FILE_MEBIBYTES : amount;
        for (int file = 0; file < count; file++) {
            var directory = volume.resolve("d" + file / FILES_PER_DIRECTORY);
            if (file % FILES_PER_DIRECTORY == 0) {
                Files.createDirectory(directory);
            }
            random.nextBytes(content);
            Files.write(directory.resolve("f" + file), content);
        }
    }

    private void backUp(String row, String volume) throws IOException, InterruptedException {
        Commands.require(List.of("sync", "--file-system", repository.toString()), LIMIT);
        var output = Files.createTempFile(node.host().directory(), "backup", ".log");
        long begin = System.nanoTime();
        var process = node.follow(output, "backup", "now", volume);
        boolean succeeded = process.waitFor(LIMIT) && process.exitValue() == 0;
        System.out.print(Files.readString(output));
        assertThat(succeeded).as(row).isTrue();
        table.addSince(row, column, begin);
    }

    /** Returns the newest snapshot of the volume. */
    private JsonNode recordPause(String row) {
        var listing = restic("snapshots", "--json", "--tag=service=app_files");
        var snapshot = JsonMapper.shared()
                .readTree(String.join("", listing))
                .valueStream()
                .toList()
                .getLast();
        var tags = snapshot.path("tags").valueStream().map(JsonNode::asString).toList();
        table.add(
                row,
                column,
                BackupSnapshot.read("", snapshot.path("id").asString(), tags)
                        .orElseThrow()
                        .pause());
        return snapshot;
    }
}
