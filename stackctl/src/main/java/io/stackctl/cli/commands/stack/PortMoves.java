package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FieldChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the published ports that move from one target to another. A plan has a field for each target. */
final class PortMoves {
    private static final Pattern PORT_PATH = Pattern.compile("ports (?<target>\\d+)(?<kind>/\\w+( host)?)");

    /** A field lists each published port of its target, followed by that port's {@code x-} options. */
    private static final Pattern PORT_SEPARATOR = Pattern.compile(", (?!x-)");

    private static final Pattern PUBLISHED = Pattern.compile("(?<port>(\\S+:)?\\d+)(, .*)?");

    /** {@code kind} is the protocol and the mode. */
    private record Target(String number, String kind) {
        static Optional<Target> of(FieldChange field) {
            var path = PORT_PATH.matcher(field.path());
            return path.matches() && !field.hidden()
                    ? Optional.of(new Target(path.group("target"), path.group("kind")))
                    : Optional.empty();
        }
    }

    /** {@code text} includes the port's options, so a port whose options change does not count as moved. */
    private record Port(String text, String kind) {}

    private record Mapping(String port, Target target) {}

    private final Map<Port, Target> newTargets = new HashMap<>();
    private final Set<Mapping> departures = new HashSet<>();
    private final Set<Mapping> arrivals = new HashSet<>();
    private final List<String> lines = new ArrayList<>();

    private PortMoves() {}

    static PortMoves in(List<FieldChange> fields) {
        var moves = new PortMoves();
        fields.forEach(field -> Target.of(field).ifPresent(target -> moves.addNewTarget(target, field)));
        fields.forEach(field -> Target.of(field).ifPresent(target -> moves.addMovesFrom(target, field)));
        return moves;
    }

    /** One line for each port that moves. */
    List<String> lines() {
        return List.copyOf(lines);
    }

    /** Returns the field without the ports that move or stay; empty if it has no other change. */
    Optional<FieldChange> remainder(FieldChange field) {
        var target = Target.of(field);
        if (target.isEmpty()) {
            return Optional.of(field);
        }
        var before = without(departures, target.get(), field.before());
        var after = without(arrivals, target.get(), field.after());
        if (before.equals(after)) {
            return Optional.empty();
        }
        var removed = difference(before, after);
        var added = difference(after, before);
        boolean onlyReordered = removed.isEmpty() && added.isEmpty();
        return Optional.of(
                onlyReordered
                        ? FieldLines.withValues(field, before, after)
                        : FieldLines.withValues(field, removed, added));
    }

    /** Several ports have the same text if the cluster chooses their numbers, so each one cancels only one other. */
    private static Optional<String> difference(Optional<String> text, Optional<String> other) {
        var rest = new ArrayList<>(ports(text));
        ports(other).forEach(rest::remove);
        return rest.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", rest));
    }

    private void addNewTarget(Target target, FieldChange field) {
        ports(field.after()).forEach(port -> newTargets.putIfAbsent(new Port(port, target.kind()), target));
    }

    private void addMovesFrom(Target from, FieldChange field) {
        for (var port : ports(field.before())) {
            var published = PUBLISHED.matcher(port);
            var to = newTargets.getOrDefault(new Port(port, from.kind()), from);
            if (published.matches() && !to.equals(from) && arrivals.add(new Mapping(port, to))) {
                departures.add(new Mapping(port, from));
                lines.add("port " + published.group("port") + from.kind().replace("/tcp", "") + ": target "
                        + from.number() + " -> " + to.number());
            }
        }
    }

    private static Optional<String> without(Set<Mapping> moved, Target target, Optional<String> text) {
        var kept = ports(text).stream()
                .filter(port -> !moved.contains(new Mapping(port, target)))
                .toList();
        return kept.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", kept));
    }

    private static List<String> ports(Optional<String> text) {
        return text.stream().flatMap(PORT_SEPARATOR::splitAsStream).toList();
    }
}
