package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the uptimes on a host that is a container, which private mount and PID namespaces stand in for. */
class ContainerHostTest {
    private static final int UNAVAILABLE = 77;

    private static final String WITH_LXCFS = """
            command -v lxcfs && test -w /dev/fuse && mount -t tmpfs tmpfs /run || exit 77
            lxcfs -f "$0" >/run/log 2>&1 &
            lxcfs=$!
            trap 'kill -KILL $lxcfs' EXIT
            until test -e "$0/proc/uptime"; do
              kill -0 $lxcfs || { cat /run/log; exit 77; }
              sleep 0.05
            done
            # lxcfs runs outside the host, because it must see the kernel's own files.
            unshare --mount --pid --fork --mount-proc sh -c 'mount --bind "$0/proc/uptime" /proc/uptime || exit 77; "$@"' "$0" "$@"
            """;

    private final Path mountPoint;

    ContainerHostTest(@TempDir Path mountPoint) {
        this.mountPoint = mountPoint;
    }

    /** Runs on the host, and stands in for its engine. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws RuntimeFailure {
            var uptimes = Uptimes.read(Path.of("/proc"), Optional.of(Path.of("/proc/self")));
            var sinceBoot = Duration.ofMillis(10);
            var beforeBoot = uptimes.host().plusSeconds(1);
            System.out.println("exit interrupted: " + uptimes.interrupted(sinceBoot, false, 0));
            System.out.println("reboot interrupted: " + uptimes.interrupted(beforeBoot, true, 0));
            System.out.println("host is new: " + (uptimes.host().toMinutes() < 5));
        }
    }

    @Test
    void anExitIsNoRebootUnderLxcfs() throws Exception {
        assertTellsExitsFromReboots(WITH_LXCFS);
    }

    @Test
    void anExitIsNoRebootWithoutLxcfs() throws Exception {
        assertTellsExitsFromReboots("\"$@\"");
    }

    @Test
    void anExitIsNoRebootInATimeNamespaceThatIsAhead() throws Exception {
        assertTellsExitsFromReboots("unshare --time true || exit 77; unshare --time --fork --boottime 864000 \"$@\"");
    }

    @Test
    void anExitIsNoRebootInATimeNamespaceThatBeginsAfterTheFirstProcess() throws Exception {
        assertTellsExitsFromReboots("""
                unshare --time true || exit 77
                first=$(cut -d. -f1 /proc/uptime)
                while test "$(cut -d. -f1 /proc/uptime)" = "$first"; do sleep 0.05; done
                unshare --time --fork --boottime=-$((first + 1)) "$@"
                """);
    }

    private void assertTellsExitsFromReboots(String script) throws Exception {
        String unshare = "unshare --mount --pid --fork --kill-child --mount-proc";
        var result = ChildProcess.probe(
                List.of(
                        "sh",
                        "-c",
                        "export PATH=/usr/sbin:/usr/bin:/sbin:/bin; " + unshare + " true || exit 77; exec " + unshare
                                + " sh -c \"$0\" \"$@\"",
                        script,
                        mountPoint.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName()),
                Duration.ofMinutes(4));

        assumeTrue(
                result.code() != UNAVAILABLE,
                "requires root, namespaces and, for its own test, lxcfs with FUSE: " + result.messages());
        assertThat(result.messages())
                .contains("exit interrupted: false", "reboot interrupted: true", "host is new: true");
    }
}
