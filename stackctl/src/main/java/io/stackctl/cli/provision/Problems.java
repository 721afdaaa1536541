package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import java.util.ArrayList;
import java.util.List;

/** Collects the failed checks of all hosts, so that one run reports them all. */
final class Problems {
    private final List<String> found = new ArrayList<>();

    void add(String problem) {
        found.add(problem);
    }

    void add(Host host, String problem) {
        add(host.name() + ": " + problem);
    }

    void requireNone() throws CommandException {
        if (!found.isEmpty()) {
            throw CommandException.error(String.join("\n", found) + "\nNothing was changed.");
        }
    }
}
