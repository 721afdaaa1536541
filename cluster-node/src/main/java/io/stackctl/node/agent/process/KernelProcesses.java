package io.stackctl.node.agent.process;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads process information from {@code /proc}. */
public final class KernelProcesses implements Processes {
    private static final Path PROC_DIRECTORY = Path.of("/proc");
    /** The initial PID namespace, in which all processes are visible. The number is a kernel constant. */
    private static final String INITIAL_PID_NAMESPACE = "pid:[4026531836]";

    /**
     * Field indexes in {@code /proc/PID/stat}. They count from after the process name, which may contain any character
     * and ends at the last parenthesis.
     */
    private static final int STATE_FIELD = 0;

    private static final int START_TIME_FIELD = 19;

    @Override
    public Optional<ProcessIdentity> mainProcess(ContainerState container) {
        try {
            // If the daemon runs in another PID namespace, this PID belongs to a different process, so verify its
            // cgroup.
            boolean inContainer = container.pid() > 0
                    && Files.readString(directory(container.pid()).resolve("cgroup"))
                            .contains(container.container());
            return inContainer
                    ? Optional.of(new ProcessIdentity(container.pid(), stat(container.pid())[START_TIME_FIELD]))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isAlive(ProcessIdentity process) {
        try {
            var stat = stat(process.pid());
            boolean ended = stat[STATE_FIELD].equals("Z") || stat[STATE_FIELD].equals("X");
            return !ended && stat[START_TIME_FIELD].equals(process.startTime());
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException ending) {
            // The process may be exiting right now. The caller checks again.
            return true;
        }
    }

    @Override
    public boolean hasNoProcess(String container) {
        try (var directories = Files.newDirectoryStream(PROC_DIRECTORY, "[0-9]*")) {
            if (!Files.readSymbolicLink(PROC_DIRECTORY.resolve("self/ns/pid"))
                    .toString()
                    .equals(INITIAL_PID_NAMESPACE)) {
                return false;
            }
            for (var process : directories) {
                if (belongsTo(process, container)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | DirectoryIteratorException _) {
            return false;
        }
    }

    @Override
    public Optional<OpenPorts> openPorts(ContainerState container) {
        try {
            return mainProcess(container).isPresent() ? Optional.of(OpenPorts.of(container.pid())) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public boolean runsIn(String container, long pid) {
        try {
            return belongsTo(directory(pid), container) && !stat(pid)[STATE_FIELD].equals("Z");
        } catch (IOException ended) {
            return false;
        }
    }

    @Override
    public void hangUp(String container, long pid) {
        try {
            if (!container.isEmpty() && pid > 0 && belongsTo(directory(pid), container)) {
                var _ = new Program(List.of("/bin/sh", "-c", "kill -s HUP \"$0\"", Long.toString(pid)))
                        .allOutput(Redirect.DISCARD)
                        .start();
            }
        } catch (IOException ended) {
            // The process has already exited.
        }
    }

    private static boolean belongsTo(Path process, String container) throws IOException {
        try {
            return Files.readString(process.resolve("cgroup")).contains(container);
        } catch (IOException ended) {
            if (Files.exists(process)) {
                throw ended;
            }
            return false;
        }
    }

    private static String[] stat(long pid) throws IOException {
        var line = Files.readString(directory(pid).resolve("stat"));
        return line.substring(line.lastIndexOf(')') + 2).split(" ", START_TIME_FIELD + 2);
    }

    private static Path directory(long pid) {
        return PROC_DIRECTORY.resolve(Long.toString(pid));
    }
}
