package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.node.store.Mounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LiveMoveTest {
    @Test
    void syncsAndArchivesGoDirectlyToAWorker(@TempDir Path root) throws Exception {
        Assumptions.assumeTrue(Commands.run("sh", "-c", "command -v rsync") == 0, "requires rsync");
        try (var a = new RemedyHost(root, "a");
                var b = new RemedyHost(root, "b")) {
            a.init();
            b.join(a, "worker");
            for (String stack : List.of("live", "archive")) {
                a.volumes.write(stack + "_data", "rows");
                a.good(a.deployment(stack, "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
            }

            assertThat(a.good("volume move live_data b"))
                    .contains("Copying the last changes")
                    .doesNotContain("through the leader", "stopped for the whole copy");
            assertThat(b.dataOf("live_db")).isEqualTo("rows");

            b.volumes.ensure("archive_data", Map.of(), Map.of("size", "1g"));
            assertThat(a.refused("volume move archive_data b"))
                    .contains("no service was stopped", "driver options", "--accept downtime:archive_data")
                    .doesNotContain("Stopping");
            assertThat(a.dataOf("archive_db")).isEqualTo("rows");
            assertThat(a.good("volume move archive_data b --accept downtime:archive_data"))
                    .contains("stopped for the whole copy")
                    .doesNotContain("through the leader");
            assertThat(b.dataOf("archive_db")).isEqualTo("rows");
        }
    }

    @Test
    void aMoveToAFullDiskIsRefusedBeforeItsServiceStops(@TempDir Path root) throws Exception {
        Assumptions.assumeTrue(Commands.run("sh", "-c", "command -v rsync") == 0, "requires rsync");
        try (var mounts = new Mounts(root)) {
            Path filler = Files.write(mounts.memory("b/volumes", 16).resolve("filler"), new byte[10 << 20]);
            try (var a = new RemedyHost(root, "a");
                    var b = new RemedyHost(root, "b")) {
                a.init();
                b.join(a, "worker");
                String rows = "r".repeat(8 << 20);
                a.volumes.write("s_data", rows);
                a.good(a.deployment("s", "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
                String tasks = a.good("ps -q s");

                assertThat(a.refused("volume move s_data b"))
                        .contains("node b: not enough disk space", "No service was stopped");
                assertThat(a.good("ps -q s")).isEqualTo(tasks);

                // A stopped service has no downtime to lose, so the archive is tried.
                a.good("stop s_db");
                assertThat(a.refused("volume move s_data b")).contains("cannot extract the archive");
                a.good("start s_db");

                Files.delete(filler);
                assertThat(a.good("volume move s_data b")).doesNotContain("stopped for the whole copy");
                assertThat(b.dataOf("s_db").equals(rows)).isTrue();
            }
        }
    }

    @Test
    void aMoveIsRelayedOrFallsBackToAnArchive(@TempDir Path root) throws Exception {
        Assumptions.assumeTrue(Commands.run("sh", "-c", "command -v rsync") == 0, "requires rsync");
        try (var a = new RemedyHost(root, "a");
                var b = new RemedyHost(root, "b")) {
            a.init();
            // Nothing listens on the advertised port.
            b.good("swarm join --token %s --listen-addr %s --advertise-addr 127.0.0.1:%d %s"
                    .formatted(
                            a.good("swarm join-token -q worker"),
                            b.daemon.address(),
                            FreePorts.next(),
                            a.daemon.address()));
            a.awaitReady(b);
            var random = new byte[4 << 20];
            new Random(1).nextBytes(random);
            String rows = HexFormat.of().formatHex(random);
            a.volumes.write("s_data", rows);
            a.good(a.deployment("s", "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));

            assertThat(a.good("volume move s_data b"))
                    .containsSubsequence("through the leader", "Stopping s_db", "Copying the last changes");
            assertThat(b.dataOf("s_db").equals(rows)).isTrue();

            b.volumes.write("s_data", "newer");
            a.good("volume rm --node a s_data");
            a.volumes.ensure("s_data", Map.of(), Map.of("size", "1g"));
            assertThat(a.good("volume move s_data a --accept downtime:s_data"))
                    .contains("stopped for the whole copy", "driver options");
            assertThat(a.dataOf("s_db")).isEqualTo("newer");
        }
    }
}
