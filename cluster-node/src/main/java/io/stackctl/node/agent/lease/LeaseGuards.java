package io.stackctl.node.agent.lease;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A guard acts only after the whole lease, when a working daemon has already stopped the container, and it finishes
 * within the 10 s that the leader waits beyond the lease. It finds processes by their cgroup, so it needs neither the
 * engine nor stackctl's files, which an upgrade replaces.
 */
/** Runs a shell process for each leased container, which stops it if the daemon or the engine is down or hangs. */
public final class LeaseGuards {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseGuards.class);

    /** Anything shorter could match the cgroups of other processes. */
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    /**
     * A guard ends when its PID file is deleted or names a later guard, or when its container has no process. After SIGTERM,
     * it checks that every second, because the host's shutdown waits for it.
     */
    private static final String SCRIPT = """
            trap '' HUP INT
            interval=5 patience=600
            trap 'interval=1 patience=1' TERM
            container=$1 lease=$2 signal=$3 pidfile=$4 marker=$5 proc=$6
            shift 6
            cd "$proc" && [ -e "$pidfile" ] || exit
            echo $$ > "$pidfile"
            read -r boot < sys/kernel/random/boot_id
            clock() { IFS=. read -r now rest < uptime; }
            find_processes() {
              pids=
              for file in $(trap '' TERM; grep -lsF "$container" [0-9]*/cgroup); do pids="$pids ${file%/*}"; done
              [ -n "$pids" ]
            }
            renewed=0 polls=0
            while :; do
              [ -e "$pidfile" ] || exit
              read -r owner < "$pidfile" && [ "$owner" != $$ ] && exit
              clock
              for file; do
                [ -e "$file" ] || continue
                read -r id millis < "$file"
                [ "$id" = "$boot" ] && [ "$millis" -gt "$renewed" ] && renewed=$millis
                break
              done
              left=$((renewed + lease - now * 1000)) polls=$((polls + 1))
              [ "$left" -le 0 ] && find_processes && break
              [ $((polls % patience)) != 0 ] || find_processes || exit
              sleep $((left > 5000 ? interval : 1))
            done
            true > "$marker"
            for pid in $pids; do
              while read -r key parent && [ "$key" != PPid: ]; do :; done < "$pid/status"
              case "$pids " in *" $parent "*) ;; *) kill -s "$signal" "$pid" ;; esac
            done
            deadline=$(((renewed + lease) / 1000 + 6))
            while find_processes; do
              clock
              [ "$now" -lt "$deadline" ] || { kill -s KILL $pids; exit; }
              sleep 1
            done
            """;

    private final Path directory;
    private final Path renewalFile;
    private final Path proc;
    private final Map<TaskKey, Guard> guards = new ConcurrentHashMap<>();

    private record Guard(List<String> command, Process process) {}

    /** {@code directory} should be on a tmpfs. {@code proc} is the mount point of procfs. */
    public LeaseGuards(Path directory, Path renewalFile, Path proc) {
        this.directory = directory;
        this.renewalFile = renewalFile;
        this.proc = proc;
    }

    /** Starts or ends the task's guard to match its container. A created container may be starting, so it keeps its guard. */
    public void update(TaskAssignment task, Optional<ContainerState> container) {
        switch (container.map(ContainerState::condition).orElse(ContainerState.Condition.DEAD)) {
            case RUNNING -> guard(task, container.orElseThrow());
            case EXITED, DEAD -> release(task.key());
            case CREATED -> {}
        }
    }

    /** Ensures that a task with a lease has a guard, which replaces that of an earlier daemon. */
    public void guard(TaskAssignment task, ContainerState container) {
        var lease = task.spec().timings().lease();
        if (lease.isEmpty() || !CONTAINER_ID.matcher(container.container()).matches()) {
            release(task.key());
            return;
        }
        String signal = container.stopSignal().orElse("TERM");
        var command = List.of(
                "setsid",
                "sh",
                "-c",
                "eval \"$GUARD\"", // Keeps the script out of process lists.
                "stackctl-lease-guard",
                container.container(),
                Long.toString(lease.get().time().toMillis()),
                signal.toUpperCase(Locale.ROOT).replaceAll("^SIG|[^A-Z0-9+-]", ""),
                pidFile(task.key()).toString(),
                marker(task.key()).toString(),
                proc.toString(),
                renewalInMemory().toString(),
                renewalFile.toString());
        Guard current = guards.get(task.key());
        if (current == null
                || !current.process().isAlive()
                || !current.command().equals(command)) {
            start(task.key(), command);
        }
    }

    private void start(TaskKey task, List<String> command) {
        var builder = new Program(command).input("").allOutput(Redirect.DISCARD);
        builder.environment().put("GUARD", SCRIPT);
        try {
            Files.createDirectories(directory);
            Files.write(pidFile(task), new byte[0], StandardOpenOption.CREATE);
            guards.put(task, new Guard(command, builder.start()));
        } catch (IOException failure) {
            LOG.warn("the lease of task {} holds only while the daemon runs: {}", task.task(), failure.toString());
        }
    }

    /** Where guards look for a renewal before they touch the disk. */
    Path renewalInMemory() {
        return directory.resolveSibling(directory.getFileName() + ".renewal");
    }

    /** Whether a guard has stopped the task's container. */
    boolean hasStopped(TaskKey task) {
        return Files.exists(marker(task));
    }

    void forget(TaskKey task) {
        release(task);
        delete(marker(task));
    }

    private void release(TaskKey task) {
        guards.remove(task);
        delete(pidFile(task));
    }

    private Path pidFile(TaskKey task) {
        return directory.resolve(task.task().value() + ".pid");
    }

    private Path marker(TaskKey task) {
        return directory.resolve(task.task().value() + ".expired");
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            LOG.warn("cannot delete {}: {}", file, failure.toString());
        }
    }
}
