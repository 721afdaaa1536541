package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import java.util.ArrayList;
import java.util.List;

/** Collects the failed checks of all hosts, so that one run reports them all. */
final class Problems {
    private final List<String> messages = new ArrayList<>();

    void add(String problem) {
        messages.add(problem);
    }

    void add(Host host, String problem) {
        add(host.name() + ": " + problem);
    }

    void requireNone() throws CommandException {
        if (!messages.isEmpty()) {
            throw CommandException.error(String.join("\n", messages) + "\nNothing was changed.");
        }
    }
}
