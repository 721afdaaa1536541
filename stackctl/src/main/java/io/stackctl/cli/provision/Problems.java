package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import java.util.ArrayList;
import java.util.List;

/** Collects the failed checks of all hosts, so that one run reports them all. */
final class Problems {
    private final List<String> messages = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** Adds a finding that appears in the plan, but does not stop it. */
    void warn(Host host, String warning) {
        warnings.add("WARNING: " + host.name() + ": " + warning);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    void add(String problem) {
        messages.add(problem);
    }

    void add(Host host, String problem) {
        add(host.name() + ": " + problem);
    }

    void addAll(Problems other) {
        messages.addAll(other.messages);
    }

    void requireNone() throws CommandException {
        if (!messages.isEmpty()) {
            throw CommandException.error(String.join("\n", messages) + "\nNothing was changed.");
        }
    }
}
