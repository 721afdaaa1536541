package io.stackctl.spec;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands that a node runs around a task's main process, each list in order.
 *
 * @param preStart each runs in a container of its own, with the task's mounts and addresses, before the task starts
 * @param postStart each runs in the task's container before the task counts as running
 * @param preStop each runs in the task's container before it gets the stop signal
 */
public record Hooks(List<Hook> preStart, List<Hook> postStart, List<Hook> preStop) {
    public static final Hooks NONE = new Hooks(List.of(), List.of(), List.of());

    public Hooks {
        preStart = List.copyOf(preStart);
        postStart = List.copyOf(postStart);
        preStop = List.copyOf(preStop);
    }

    /**
     * One command.
     *
     * @param command may be empty for a pre-start hook, to run the image's command
     * @param image the image of a pre-start hook; absent for the service's image
     * @param environment {@code NAME=value}, added to the service's variables; sorted
     */
    public record Hook(
            List<String> command,
            Optional<String> image,
            Optional<String> user,
            Optional<String> workingDirectory,
            List<String> environment,
            boolean privileged) {
        public Hook {
            command = List.copyOf(command);
            environment = List.copyOf(environment);
        }

        /** Shows only the number of environment variables, because their values may be passwords. */
        @Override
        public String toString() {
            return "Hook[" + command + ", " + environment.size() + " variables]";
        }
    }

    public boolean isEmpty() {
        return preStart.isEmpty() && postStart.isEmpty() && preStop.isEmpty();
    }

    public Stream<Hook> all() {
        return Stream.of(preStart, postStart, preStop).flatMap(List::stream);
    }
}
