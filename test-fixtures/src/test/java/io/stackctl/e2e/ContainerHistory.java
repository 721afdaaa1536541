package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import java.time.Instant;
import java.util.List;

/** The starts, exits and out-of-memory kills of a node's containers, according to its engine, which keeps 256 events. */
record ContainerHistory(Member node, Instant since) {
    static ContainerHistory fromNow(Member node) {
        return new ContainerHistory(node, Instant.now());
    }

    /** Returns {@code start}, {@code die} and {@code oom} in the order in which they happened to the service's containers. */
    List<String> of(String service) {
        return Commands.output(
                        "docker",
                        "-H",
                        node.host().engine().address(),
                        "events",
                        "--since=" + since,
                        "--until=" + Instant.now(),
                        "--filter=event=start",
                        "--filter=event=die",
                        "--filter=event=oom",
                        "--format={{.Action}} {{.Actor.Attributes.name}}")
                .stream()
                .filter(line -> line.contains(" " + service + "."))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }
}
