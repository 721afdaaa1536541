package io.stackctl.node.agent.lease;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.process.BootClock;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.container.ContainerReader;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real guards and signals. A directory stands in for procfs, so that the test sets the uptime and the cgroups. */
@Tag("slow")
class LeaseGuardsTest {
    private static final String CONTAINER = "a".repeat(64);
    private static final String OTHER_CONTAINER = "b".repeat(64);
    private static final TaskAssignment TASK =
            task("db").lease(Duration.ofSeconds(20)).build();
    private static final int TERMINATED = 143;
    private static final int ENDED_BY_USR1 = 138;
    private static final int KILLED = 137;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private Duration uptime = Duration.ZERO;
    private Leases leases;

    @BeforeEach
    void renewAt100Seconds() throws IOException {
        write("sys/kernel/random/boot_id", "boot");
        setUptime(119);
        leases = startDaemon();
        leases.renew(Duration.ofSeconds(100));
    }

    @AfterEach
    void endProcesses() {
        guards().forEach(ProcessHandle::destroyForcibly);
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void withoutADaemonTheMainProcessIsSignaledAndTheRestIsKilled() throws Exception {
        Process main = runIn(CONTAINER, 1);
        Process child = runIn(CONTAINER, main.pid());
        Process bystander = runIn(OTHER_CONTAINER, 1);
        leases.guards().guard(TASK, running(""));

        setUptime(120);
        assertThat(awaitExit(main)).isEqualTo(TERMINATED);
        setUptime(126);
        assertThat(awaitExit(child)).isEqualTo(KILLED);
        Await.until("the guard has ended", () -> guards().isEmpty());
        assertThat(bystander.isAlive()).isTrue();

        Leases restarted = startDaemon();
        assertThat(restarted.hasExpired(TASK.key())).isTrue();
        restarted.forget(TASK.key());
        assertThat(directory.resolve("guards")).isEmptyDirectory();
    }

    @Test
    void aRestartedDaemonReplacesTheGuardAndStopsNothing() throws Exception {
        Process main = runIn(CONTAINER, 1);
        leases.guards().guard(TASK, running(""));
        ProcessHandle first = awaitSleepingGuard();

        Leases restarted = startDaemon();
        restarted.renew(Duration.ofSeconds(102));
        setUptime(121);
        restarted.guards().guard(TASK, running(""));
        Await.until("the first guard has ended", () -> !first.isAlive());
        awaitSleepingGuard();
        assertThat(restarted.hasExpired(TASK.key())).isFalse();

        restarted.guards().update(TASK, Optional.empty());
        Await.until("the second guard has ended", () -> guards().isEmpty());
        assertThat(main.isAlive()).isTrue();
    }

    @Test
    void aRenewalCountsEvenIfTheDiskCannotBeWritten() throws Exception {
        Process main = runIn(CONTAINER, 1);
        Files.createDirectory(directory.resolve("lease.new"));
        setUptime(219);
        leases.renew(Duration.ofSeconds(200));
        leases.guards().guard(TASK, running(""));
        awaitSleepingGuard();
        assertThat(leases.hasExpired(TASK.key())).isFalse();

        setUptime(220);
        assertThat(awaitExit(main)).isEqualTo(TERMINATED);
    }

    /** Opening a pipe blocks as a stalled disk does. */
    @Test
    void aLeaseIsRenewedAndEndsWhileTheDiskIsStalled() throws Exception {
        Process main = runIn(CONTAINER, 1);
        Await.until(
                "the renewal is on the disk",
                () -> directory.resolve("lease").toFile().delete());
        assertThat(new ProcessBuilder("mkfifo", "lease", "lease.new")
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        setUptime(219);

        leases.renew(Duration.ofSeconds(190));
        leases.renew(Duration.ofSeconds(200));
        leases.guards().guard(TASK, running(""));
        awaitSleepingGuard();
        assertThat(leases.hasExpired(TASK.key())).isFalse();

        setUptime(220);
        assertThat(awaitExit(main)).isEqualTo(TERMINATED);
    }

    @Test
    void aGuardWithoutAContainerDoesNotDelayTheHostsShutdown() throws Exception {
        leases.guards().guard(TASK, running(""));
        ProcessHandle guard = awaitSleepingGuard();

        guard.destroy();

        Await.until("the guard has ended", () -> !guard.isAlive());
        assertThat(leases.hasExpired(TASK.key())).isFalse();
    }

    @Test
    void sigtermDoesNotEndTheGuardOfARunningContainer() throws Exception {
        Process main = runIn(CONTAINER, 1);
        leases.guards().guard(TASK, running(""));

        awaitSleepingGuard().destroy();
        setUptime(120);

        assertThat(awaitExit(main)).isEqualTo(TERMINATED);
    }

    @Test
    void aGuardSendsTheStopSignalOfTheImage() throws Exception {
        Process main = runIn(CONTAINER, 1);
        leases.guards().update(TASK, Optional.of(running("SIGUSR1")));

        setUptime(120);

        assertThat(awaitExit(main)).isEqualTo(ENDED_BY_USR1);
    }

    @Test
    void aTaskWithoutALeaseHasNoGuard() {
        leases.guards().guard(task("web").build(), running(""));
        assertThat(directory.resolve("guards")).doesNotExist();
    }

    private static ContainerState running(String stopSignal) {
        return ContainerReader.read(EngineHttp.JSON.readTree("""
                {"Id": "%s", "State": {"Status": "running"}, "Config": {"StopSignal": "%s"}}
                """.formatted(CONTAINER, stopSignal)));
    }

    private Leases startDaemon() {
        var clock = new BootClock() {
            @Override
            public String bootId() {
                return "boot";
            }

            @Override
            public Duration uptime() {
                return uptime;
            }
        };
        Path file = directory.resolve("lease");
        return new Leases(clock, file, new LeaseGuards(directory.resolve("guards"), file, directory.resolve("proc")));
    }

    private Process runIn(String container, long parent) throws IOException {
        Process process = new ProcessBuilder("sleep", "600").start();
        processes.add(process);
        write(process.pid() + "/status", "Name:\tsleep\nPPid:\t" + parent + "\nUid:\t0");
        write(process.pid() + "/cgroup", "0::/system.slice/docker-" + container + ".scope");
        return process;
    }

    private int awaitExit(Process process) throws Exception {
        Await.until("the process has exited", () -> !process.isAlive());
        Files.delete(directory.resolve("proc/" + process.pid() + "/cgroup"));
        return process.exitValue();
    }

    /** A guard sleeps only after it has checked the lease. */
    private ProcessHandle awaitSleepingGuard() throws Exception {
        Await.until(
                "the guard sleeps",
                () -> guards().stream()
                        .flatMap(ProcessHandle::children)
                        .anyMatch(child -> child.info().commandLine().orElse("").contains("sleep ")));
        assertThat(guards()).hasSize(1);
        return guards().getFirst();
    }

    private List<ProcessHandle> guards() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(directory.toString()))
                .toList();
    }

    private void setUptime(int seconds) throws IOException {
        uptime = Duration.ofSeconds(seconds);
        write("uptime", seconds + ".00 1.00");
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve("proc").resolve(name);
        Files.createDirectories(file.getParent());
        Files.move(Files.writeString(directory.resolve("next"), text + "\n"), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
