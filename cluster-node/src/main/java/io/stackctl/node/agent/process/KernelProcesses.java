package io.stackctl.node.agent.process;

import io.stackctl.node.docker.ContainerState;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads process information from {@code /proc}. */
public final class KernelProcesses implements Processes {
    private static final Path PROCESSES = Path.of("/proc");
    /** The initial PID namespace, in which all processes are visible. The number is a kernel constant. */
    private static final String ALL = "pid:[4026531836]";

    /**
     * Field indexes count from after the process name, which may contain any character and ends at the last
     * parenthesis.
     */
    private static final int STATE = 0;

    private static final int START = 19;

    @Override
    public Optional<Seen> of(ContainerState container) {
        try {
            // If the daemon runs in another PID namespace, this PID belongs to a different process.
            boolean its = container.pid() > 0
                    && Files.readString(directory(container.pid()).resolve("cgroup"))
                            .contains(container.container());
            return its ? Optional.of(new Seen(container.pid(), stat(container.pid())[START])) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean lives(Seen process) {
        try {
            var stat = stat(process.pid());
            boolean ended = stat[STATE].equals("Z") || stat[STATE].equals("X");
            return !ended && stat[START].equals(process.start());
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException ending) {
            // The process may be exiting right now. The caller checks again.
            return true;
        }
    }

    @Override
    public boolean none(String container) {
        try (var numbers = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            if (!Files.readSymbolicLink(PROCESSES.resolve("self/ns/pid"))
                    .toString()
                    .equals(ALL)) {
                return false;
            }
            for (var process : numbers) {
                if (isOf(process, container)) {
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
            return of(container).isPresent() ? Optional.of(OpenPorts.of(directory(container.pid()))) : Optional.empty();
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    @Override
    public void hangUp(String container, long pid) {
        try {
            if (!container.isEmpty() && pid > 0 && isOf(directory(pid), container)) {
                var _ = new ProcessBuilder("/bin/sh", "-c", "kill -s HUP \"$0\"", Long.toString(pid))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
            }
        } catch (IOException ended) {
            // The process has already exited.
        }
    }

    private static boolean isOf(Path process, String container) throws IOException {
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
        return line.substring(line.lastIndexOf(')') + 2).split(" ", START + 2);
    }

    private static Path directory(long pid) {
        return PROCESSES.resolve(Long.toString(pid));
    }
}
