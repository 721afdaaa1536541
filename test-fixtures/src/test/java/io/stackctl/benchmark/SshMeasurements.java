package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SshHosts;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Compares a command through an ssh:// context on loopback with a local command. */
final class SshMeasurements {
    private static final int RUNS = 9;

    private SshMeasurements() {}

    static void measure(ResultTable table) throws Exception {
        var root = Files.createTempDirectory("ssh");
        try (var hosts = new SshHosts(root);
                var daemon = Installation.founded(root, "unix://" + root.resolve("no-engine.sock"))) {
            hosts.start("a", daemon.host());
            hosts.start("b", daemon.host(), "DisableForwarding yes");
            // With a second address, each command checks the quorum, as it does in a larger cluster.
            hosts.shell("""
                    stackctl context create shared --host ssh://a,ssh://b
                    stackctl context create relayed --host ssh://b,ssh://a
                    stackctl --context shared ls
                    stackctl --context relayed ls
                    """);
            var settings = List.of(
                    Map.entry("Local", "STACKCTL_HOST=" + daemon.host()),
                    Map.entry("Shared connection", "STACKCTL_CONTEXT=shared"),
                    Map.entry("Forwarding disabled", "STACKCTL_CONTEXT=relayed"),
                    Map.entry("Sharing off", "STACKCTL_CONTEXT=shared STACKCTL_SSH_SHARING=off"));
            for (int run = 0; run < RUNS; run++) {
                for (var setting : settings) {
                    long begin = System.nanoTime();
                    hosts.shell(setting.getValue() + " stackctl ls");
                    table.addSince("`stackctl ls`", setting.getKey(), begin);
                }
            }
        } finally {
            try (var files = Files.walk(root)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }
}
