package io.stackctl.node.docker;

import io.stackctl.cluster.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * A command that runs in a container, or another streaming container operation. One thread reads the output while
 * another may write the input. {@link #close} may be called from any thread; it ends a blocked call but does not stop
 * the command.
 */
public interface ContainerCommand extends AutoCloseable {
    /**
     * The command to run.
     *
     * @param user empty for the container's default, as is {@code directory}
     * @param terminal the size of the TTY, which merges stdout and stderr; empty for no TTY
     * @param input whether stdin is attached; otherwise the command reads EOF
     */
    record ExecConfig(
            List<String> command,
            List<String> environment,
            String user,
            String directory,
            Optional<Size> terminal,
            boolean input,
            boolean privileged) {
        public ExecConfig {
            command = List.copyOf(command);
            environment = List.copyOf(environment);
        }
    }

    /** A terminal size. */
    record Size(int rows, int columns) {}

    /** A chunk of output. */
    record Output(boolean stderr, Bytes bytes) {}

    /** A container ID and a PID as the engine reports it. */
    record MainProcess(String container, long pid) {}

    /** Waits for more output; empty at the end. */
    Optional<Output> next() throws RuntimeFailure;

    /** Blocks until all input has been written. */
    default void write(byte[] input) throws RuntimeFailure {
        // Most operations take no input.
    }

    /** Closes the input. */
    default void endInput() throws RuntimeFailure {
        // Most operations take no input.
    }

    default void resize(Size size) throws RuntimeFailure {
        // Most operations have no terminal.
    }

    /** Returns the exit code. Call after the last output. */
    int exitCode() throws RuntimeFailure, InterruptedException;

    /** Returns the process to signal if the client disconnects, if there is one. */
    default Optional<MainProcess> process() throws RuntimeFailure {
        return Optional.empty();
    }

    @Override
    void close();
}
