package io.stackctl.node.engineapi.swarm;

import io.stackctl.spec.DnsName;
import io.stackctl.spec.Namespace;
import java.util.Optional;
import java.util.SortedMap;

/** Reads the stack label. The Docker API has no stack objects; the Docker CLI labels each object with its stack. */
public final class StackLabel {
    private StackLabel() {}

    /** Returns empty if the label is missing or is not a valid stack name. */
    public static Optional<String> of(SortedMap<String, String> labels) {
        return Optional.ofNullable(labels.get(Namespace.LABEL)).filter(DnsName::valid);
    }
}
