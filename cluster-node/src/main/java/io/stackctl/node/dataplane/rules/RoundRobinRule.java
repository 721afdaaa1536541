package io.stackctl.node.dataplane.rules;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * A rule that distributes new connections over its targets in round-robin order.
 *
 * @param prefix nftables statements that run before the translation
 * @param targets at least one, each rendered as nftables text; a target listed twice gets twice the share
 */
record RoundRobinRule(String prefix, List<?> targets) {
    RoundRobinRule {
        targets = List.copyOf(targets);
        if (targets.isEmpty()) {
            throw new IllegalArgumentException("at least one target is required");
        }
    }

    /**
     * Renders the rule.
     *
     * @param pickFirstTarget picks the first target, given the number of targets; the kernel resets its counter whenever the rule
     *     is replaced, so a fixed order would favor the first target
     */
    String text(IntUnaryOperator pickFirstTarget) {
        int size = targets.size();
        var text = new StringBuilder(prefix + " dnat to numgen inc mod " + size + " map { ");
        int offset = pickFirstTarget.applyAsInt(size);
        for (int i = 0; i < size; i++) {
            text.append(i == 0 ? "" : ", ").append(i).append(" : ").append(targets.get((offset + i) % size));
        }
        return text.append(" }").toString();
    }
}
