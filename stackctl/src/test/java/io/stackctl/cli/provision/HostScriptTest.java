package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code host.sh} with only stand-ins and text filters on its PATH, so that it cannot change this host. */
class HostScriptTest {
    private static final String CAUSE = "stackd: thread main failed";

    @TempDir
    Path directory;

    @BeforeEach
    void createPrograms() throws IOException {
        try (var script = Objects.requireNonNull(SshRemoteShell.class.getResourceAsStream("host.sh"))) {
            Files.copy(script, directory.resolve("host.sh"));
        }
        for (var filter : List.of("awk", "cut", "grep", "head", "sed", "seq", "sort", "tail")) {
            program(filter, "PATH=/usr/bin:/bin exec " + filter + " \"$@\"");
        }
        for (var name : List.of("chmod", "dnf", "dockerd", "flock", "mv", "rm", "sha256sum", "systemctl")) {
            program(name, "");
        }
        program("timeout", "shift; exec \"$@\"");
        program("stackctl", "exit 1");
        program("rpm", "[ $1 = --quiet ] || echo 1.0.0");
        // In a restart loop, systemd's own lines follow the cause.
        program("journalctl", "while [ $1 != --lines ]; do shift; done; { echo " + CAUSE + "; seq 6; } | tail -n $2");
    }

    private void program(String name, String script) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private String run(String step, int exitCode) throws Exception {
        var process = new ProcessBuilder(
                        "/bin/sh", "host.sh", "eval", "PATH=$PWD cache=cache log=log lock=lock; " + step)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    void aDaemonThatDoesNotStartIsExplainedByItsJournal() throws Exception {
        assertThat(run("install_node 1.0.0 checksum", 0)).doesNotContain(CAUSE);

        program("systemctl", "[ $3 != stackd ] || { echo Job failed >&2; exit 1; }");
        assertThat(run("install_node 1.0.0 checksum", 1))
                .contains("stackd did not start", "Job failed", CAUSE)
                .doesNotContain("timeout");
    }

    @Test
    void aDaemonThatNeverRespondsIsExplainedByItsJournal() throws Exception {
        program("date", "if [ -e started ]; then echo 1000; else echo 0; : >started; fi");
        assertThat(run("await_daemon", 1)).contains("not running after 2 minutes", CAUSE);
    }

    /** A running node with version 1.0.0, whose package manager and temporary DNS server record their calls in {@code calls}. */
    private void runningDebianNode(String installedArchitecture, String uploadedArchitecture) throws IOException {
        program("stackctl", "echo active");
        program("dpkg", "");
        program("apt-cache", "");
        program("apt-get", "echo \"apt-get $*\" >>calls");
        program(
                "dpkg-query",
                "case $3 in *Version*) echo install ok installed 1.0.0 ;; *) echo install ok installed "
                        + installedArchitecture + " ;; esac");
        program("dpkg-deb", "case $3 in Architecture) echo " + uploadedArchitecture + " ;; Depends) echo java ;; esac");
        program(
                "systemctl",
                "if [ $1 = show ]; then grep -c reinstall calls; else echo \"systemctl $*\" >>calls; fi; true");
    }

    private String upgrade() throws Exception {
        run("with_dns() { echo dns >>calls; \"$@\"; }; install_node 1.0.0 checksum", 0);
        return Files.readString(directory.resolve("calls"));
    }

    @Test
    void javaIsInstalledBeforeTheTemporaryDnsServerNeedsIt() throws Exception {
        runningDebianNode("amd64", "all");
        assertThat(upgrade())
                .containsSubsequence("apt-get satisfy", " java\n", "dns", "stackctl.deb --reinstall")
                .doesNotContain("restart");
    }

    @Test
    void aDaemonThatSurvivesTheChangeOfItsRuntimeIsRestarted() throws Exception {
        runningDebianNode("all", "amd64");
        program("systemctl", "if [ $1 = show ]; then echo 42; else echo \"systemctl $*\" >>calls; fi");
        assertThat(upgrade())
                .containsSubsequence("stackctl.deb --reinstall", "dns", "systemctl restart stackd")
                .doesNotContain("satisfy");
    }

    @Test
    void aNodeThatAlreadyHasThePackageIsOnlyRestarted() throws Exception {
        runningDebianNode("all", "all");
        assertThat(upgrade()).containsOnlyOnce("systemctl restart stackd").doesNotContain("stackctl.deb");
    }

    @Test
    void freeSpaceIsReadWithPosixOptions() throws Exception {
        program("df", "[ $1 = -Pk ] && printf '%s\\n' header 'a 0 0 9000000000' 'b 0 0 3072001'");
        assertThat(HostFacts.parse(run("inspect", 0), Instant.EPOCH).freeMebibytes())
                .isEqualTo(3000);
    }
}
