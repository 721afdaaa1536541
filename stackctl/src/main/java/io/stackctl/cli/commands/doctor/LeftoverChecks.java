package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.listing.Cells;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.text.ByteSizes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the old copies and replaced volumes on nodes whose disk is filling. */
final class LeftoverChecks {
    static final String CHECK = "old volumes";
    private static final int MAX_NAMED = 5;

    private record Leftover(String name, VolumeState.Details details) {
        long bytes() {
            // A copy that could not be measured in time is probably large.
            return details.size().orElse(Long.MAX_VALUE);
        }

        String describe(Instant now) {
            return name + " ("
                    + details.size().map(size -> ByteSizes.rounded(size, 1)).orElse("size unknown")
                    + details.lastWrite()
                            .map(time -> ", last write " + Cells.ago(time, now))
                            .orElse("") + ")";
        }
    }

    private LeftoverChecks() {}

    static boolean isFilling(Node node) {
        return node.status().state() == Node.State.READY && node.has(NodeCondition.Kind.DISK_LOW);
    }

    static List<Finding> of(List<Node> nodes, List<VolumeState> volumes, Instant now) {
        return nodes.stream()
                .filter(LeftoverChecks::isFilling)
                .flatMap(node -> check(node, volumes, now).stream())
                .toList();
    }

    private static Optional<Finding> check(Node node, List<VolumeState> volumes, Instant now) {
        String id = node.id().value();
        List<Leftover> leftovers = volumes.stream()
                .flatMap(volume -> volume.copies().stream()
                        .filter(copy -> copy.nodeId().equals(id) && volume.isLeftover(copy))
                        .flatMap(copy -> copy.details().stream())
                        .map(details -> new Leftover(volume.name(), details)))
                .sorted(Comparator.comparingLong(Leftover::bytes).reversed())
                .toList();
        if (leftovers.isEmpty()) {
            return Optional.empty();
        }
        String named = leftovers.stream()
                .limit(MAX_NAMED)
                .map(leftover -> leftover.describe(now))
                .collect(Collectors.joining(", "));
        String more = leftovers.size() > MAX_NAMED ? " and " + (leftovers.size() - MAX_NAMED) + " more" : "";
        return Optional.of(Finding.warn(
                CHECK,
                "node " + node.description().hostname() + " is low on disk space and keeps earlier data in " + named
                        + more,
                "deleting a copy gives up any data that only it has; to read one: stackctl volume export --node " + id
                        + " -o old.tar VOLUME; if you no longer need one: stackctl volume rm --node " + id
                        + " VOLUME"));
    }
}
