package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Privileges;
import io.stackctl.node.backup.restic.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random imports, moves, restores and failures through the CLI and two daemons with small disks, and checks that no
 * cleanup deletes what may be the last good copy. Each version of the data is named by its history of writes, so a
 * version has the writes of another if its name starts with the other's.
 */
@Tag("cluster")
class LastGoodCopyTest {
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final String VOLUME = "s_data";
    private static final int COPY_BYTES = 1 << 20;
    private static final int STEPS = 40;

    private record Copy(String node, String name) {
        @Override
        public String toString() {
            return node + ":" + name;
        }
    }

    @TempDir
    private static Path emptyRepository;

    private final Path root;
    private final Map<String, RemedyHost> hosts = new TreeMap<>();
    private final List<Path> disks = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    /** By node, the version from before the burst that is in progress there. */
    private final Map<String, String> beforeBurst = new HashMap<>();

    /** The versions that a restore kept, and those of old copies whose successor was lost. */
    private final Set<String> irreplaceable = new HashSet<>();

    private String current = "a";
    private int writes;

    LastGoodCopyTest(@TempDir Path root) {
        this.root = root;
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("kept.seeds", 4));
    }

    @BeforeAll
    static void createRepository() throws Exception {
        Assumptions.assumeTrue(Privileges.canMount(), "requires root");
        TestRepository.createForCluster(emptyRepository, PASSPHRASE);
    }

    @AfterEach
    void stop() {
        List.copyOf(hosts.values()).reversed().forEach(RemedyHost::close);
        disks.forEach(disk -> Commands.require(List.of("umount", "--lazy", disk.toString())));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noCleanupDeletesTheLastGoodCopy(int seed) throws IOException {
        var random = new Random(seed * 7919L);
        // A running service is moved with rsync, and a stopped one as an archive.
        start(3 + seed / 2 % 4, seed % 2 == 0);
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(14)) {
                case 0, 1, 2, 3 -> importArchive("same.tar");
                case 4 -> importArchive("other.tar");
                case 5 -> importArchive("truncated.tar");
                case 6, 7 -> {
                    pass(Duration.ofMinutes(40), List.of(current));
                    importArchive(random.nextBoolean() ? "same.tar" : "truncated.tar");
                }
                case 8 -> {
                    pass(Duration.ofHours(random.nextBoolean() ? 1 : 24), List.copyOf(hosts.keySet()));
                    beforeBurst.clear();
                }
                case 9, 10, 11 -> move();
                case 12 -> restore();
                default -> loseCurrentCopy();
            }
            checkGuarantee();
        }
    }

    private void start(int copies, boolean running) throws IOException {
        for (String node : List.of("a", "b")) {
            Path disk = Files.createDirectories(root.resolve(node).resolve("volumes"));
            String size = "size=" + (copies * COPY_BYTES + COPY_BYTES * 3 / 4);
            Commands.require(List.of("mount", "-t", "tmpfs", "-o", size, "tmpfs", disk.toString()));
            disks.add(disk);
            hosts.put(node, new RemedyHost(root, node));
        }
        RemedyHost a = host("a");
        a.init();
        Commands.require(List.of("cp", "-r", emptyRepository.toString(), a.path("nas")));
        a.good("backup repository add --passphrase-file " + a.write("passphrase", PASSPHRASE) + " nas "
                + a.path("nas"));
        write("");
        a.good(a.deployment("s", """
                services: {db: {<<: *app, volumes: [data:/data]}}
                volumes: {data: {x-backup: {schedule: '@yearly'}}}
                """));
        a.good("backup now s");
        for (String archive : List.of("same.tar", "other.tar")) {
            a.good("volume export --live -o " + a.path(archive) + " " + VOLUME);
            write("");
        }
        byte[] archive = Files.readAllBytes(Path.of(a.path("same.tar")));
        Files.write(Path.of(a.path("truncated.tar")), Arrays.copyOf(archive, archive.length / 2));
        host("b").join(a, "worker");
        if (!running) {
            a.good("stop s");
        }
    }

    private void importArchive(String archive) throws IOException {
        String replaced = currentVersion();
        if (run("volume import --replace " + VOLUME + " " + host("a").path(archive))) {
            beforeBurst.putIfAbsent(current, replaced);
            write("");
        } else {
            assertThat(currentVersion()).as(history()).isEqualTo(replaced);
        }
    }

    private void move() throws IOException {
        String version = currentVersion();
        String target = current.equals("a") ? "b" : "a";
        if (run("volume move --replace " + VOLUME + " " + target)) {
            current = target;
        }
        assertThat(currentVersion()).as(history()).isEqualTo(version);
        write(version);
    }

    private void restore() throws IOException {
        String replaced = currentVersion();
        if (run("backup restore --yes s")) {
            irreplaceable.add(replaced);
            write("");
        } else {
            log.add(host("a").output("backup restore --cancel s"));
        }
    }

    private void loseCurrentCopy() throws IOException {
        Map<Copy, String> copies = copies();
        listedAsRedundant().forEach(copy -> irreplaceable.add(copies.get(copy)));
        host(current).volumes.remove(VOLUME);
        write("");
        log.add("lost the copy on " + current);
        host("a").good("volume move --use-existing " + VOLUME + " " + current);
    }

    /** Lets time pass for the kept copies of the nodes. */
    private void pass(Duration time, List<String> nodes) throws IOException {
        log.add(time + " later");
        for (Copy copy : copies().keySet()) {
            Path file = root.resolve(copy.node() + "/volumes/" + copy.name() + "/stackctl-burst-end");
            if (nodes.contains(copy.node()) && Files.exists(file)) {
                Files.setLastModifiedTime(
                        file,
                        FileTime.from(
                                Files.getLastModifiedTime(file).toInstant().minus(time)));
            }
        }
    }

    /** Returns whether the command succeeded. In either case, it must name each volume that it deleted. */
    private boolean run(String command) throws IOException {
        Set<Copy> deleted = new HashSet<>(copies().keySet());
        CliRun run = CliRun.with(host("a").environment, command.split(" ", -1));
        Map<Copy, String> after = copies();
        deleted.removeAll(after.keySet());
        log.add(command + ": exit code " + run.code() + ", deleted " + deleted + ", left " + after.values()
                + (run.code() == 0
                        ? ""
                        : "\n    " + run.all().strip().lines().toList().getLast()));
        for (Copy copy : deleted) {
            assertThat(run.all()).as(history()).contains("Deleted " + copy.name());
        }
        return run.code() == 0;
    }

    private void checkGuarantee() throws IOException {
        Map<Copy, String> copies = copies();
        assertThat(copies.values()).as(history()).containsAll(beforeBurst.values());
        for (String version : irreplaceable) {
            assertThat(copies.values())
                    .as("the writes of %s after %s", version, history())
                    .anyMatch(other -> other.startsWith(version));
        }
        for (Copy copy : listedAsRedundant()) {
            assertThat(currentVersion()).as("%s after %s", copy, history()).startsWith(copies.get(copy));
        }
    }

    private List<Copy> listedAsRedundant() {
        return host("a")
                .good("volume ls --format {{.Node}},{{.Name}},{{.UniqueWrites}}")
                .lines()
                .filter(line -> line.endsWith(",none"))
                .map(line -> line.split(",", -1))
                .map(cells -> new Copy(cells[0], cells[1]))
                .toList();
    }

    private Map<Copy, String> copies() throws IOException {
        var copies = new HashMap<Copy, String>();
        for (String node : hosts.keySet()) {
            for (var volume : host(node).volumes.list()) {
                copies.put(
                        new Copy(node, volume.name()),
                        host(node).volumes.read(volume.name()).strip());
            }
        }
        return copies;
    }

    private String currentVersion() throws IOException {
        return host(current).volumes.read(VOLUME).strip();
    }

    /** The service adds a write to the version {@code base}. */
    private void write(String base) throws IOException {
        writes++;
        String version = base + writes + ".";
        host(current).volumes.write(VOLUME, version + " ".repeat(COPY_BYTES - version.length()));
    }

    private RemedyHost host(String node) {
        return Objects.requireNonNull(hosts.get(node));
    }

    private String history() {
        return String.join("\n", log);
    }
}
