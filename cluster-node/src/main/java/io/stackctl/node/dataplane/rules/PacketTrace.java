package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.rules.FilterRule.Action;
import io.stackctl.node.dataplane.rules.FilterRule.Field;
import io.stackctl.node.dataplane.rules.TracedPacket.Match;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds everything that a chain of the host's firewall may do with a packet. A condition that is unknown may or may not
 * match, so callers draw conclusions only from outcomes that are impossible. No result ever admits a connection.
 */
final class PacketTrace {
    enum Outcome {
        /** Accepted from any client, or by a rule for this port. */
        ACCEPTED,
        /** Accepted by a rule that trusts some addresses or interfaces on every port. */
        TRUSTED,
        DROPPED,
        /** The chain ended without a verdict. */
        RETURNED
    }

    /** A chain, and what the rules that led to it have selected. */
    private record Visit(String chain, boolean selectsClients, boolean selectsPort) {}

    private final FilterHook hook;
    private final TracedPacket packet;
    private final Map<Visit, Set<Outcome>> visited = new HashMap<>();

    PacketTrace(FilterHook hook, TracedPacket packet) {
        this.hook = hook;
        this.packet = packet;
    }

    /** Returns the possible verdicts of the hook, including its policy. */
    Set<Outcome> outcomes() {
        var outcomes = new HashSet<>(outcomesOf(hook.chain()));
        if (outcomes.remove(Outcome.RETURNED)) {
            outcomes.add(hook.dropsByDefault() ? Outcome.DROPPED : Outcome.ACCEPTED);
        }
        return outcomes;
    }

    Set<Outcome> outcomesOf(String chain) {
        return enter(new Visit(chain, false, false));
    }

    /** The recursion ends, because the kernel rejects loops between chains. */
    private Set<Outcome> enter(Visit visit) {
        var outcomes = visited.get(visit);
        if (outcomes == null) {
            outcomes = traverse(visit);
            visited.put(visit, outcomes);
        }
        return outcomes;
    }

    private Set<Outcome> traverse(Visit visit) {
        var outcomes = EnumSet.noneOf(Outcome.class);
        for (var rule : hook.chains().getOrDefault(visit.chain(), List.of())) {
            var matches = rule.conditions().stream().map(packet::match).toList();
            if (matches.contains(Match.NO)) {
                continue;
            }
            var results = new HashSet<>(apply(rule, visit));
            boolean continues = rule.action() == Action.CONTINUE
                    || (rule.action() == Action.JUMP && results.remove(Outcome.RETURNED));
            outcomes.addAll(results);
            if (!continues && !matches.contains(Match.MAYBE)) {
                return outcomes;
            }
        }
        outcomes.add(Outcome.RETURNED);
        return outcomes;
    }

    private Set<Outcome> apply(FilterRule rule, Visit visit) {
        boolean selectsClients =
                visit.selectsClients() || rule.conditions().stream().anyMatch(packet::selectsClients);
        boolean selectsPort = visit.selectsPort()
                || rule.conditions().stream().anyMatch(condition -> condition.field() == Field.PORT);
        return switch (rule.action()) {
            case ACCEPT -> Set.of(selectsClients && !selectsPort ? Outcome.TRUSTED : Outcome.ACCEPTED);
            case DROP -> Set.of(Outcome.DROPPED);
            case RETURN -> Set.of(Outcome.RETURNED);
            case JUMP, GOTO -> enter(new Visit(rule.chain(), selectsClients, selectsPort));
            case CONTINUE -> Set.of();
            case UNKNOWN -> Set.of(Outcome.ACCEPTED, Outcome.DROPPED);
        };
    }
}
