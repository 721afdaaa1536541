package io.stackctl.cli.client;

import io.stackctl.cluster.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the oldest manager. Ignores those with format 0, which have not reported their node description yet. */
public final class ManagerFormats {
    private ManagerFormats() {}

    public static Optional<Node> oldest(List<Node> nodes) {
        return describedManagers(nodes).min(Comparator.comparingInt(ManagerFormats::of));
    }

    public static int of(Node manager) {
        return manager.description().maxLogFormat();
    }

    private static Stream<Node> describedManagers(List<Node> nodes) {
        return nodes.stream().filter(node -> node.role() == Node.Role.MANAGER && of(node) > 0);
    }
}
