package io.stackctl.wire;

import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.wire.proto.ConditionReportMessage;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The results of an agent's checks for node conditions. A kind of condition that is in neither {@code problems} nor
 * {@code undecided} has passed its check.
 *
 * @param problems the message for each kind whose check fails
 * @param undecided the kinds that have no result since the daemon started; the leader keeps what it has stored for them
 */
public record ConditionReport(Map<Kind, Advice> problems, Set<Kind> undecided) {
    public ConditionReport {
        problems = Map.copyOf(problems);
        undecided = Set.copyOf(undecided);
    }

    public ConditionReportMessage toMessage() {
        var message = ConditionReportMessage.newBuilder();
        problems.forEach((kind, advice) -> message.addProblems(NodeCodec.toMessage(kind, advice)));
        undecided.forEach(kind -> message.addUndecided(NodeCodec.CONDITION.toMessage(kind)));
        return message.build();
    }

    public static ConditionReport fromMessage(ConditionReportMessage message) throws DecodeException {
        var problems = new EnumMap<Kind, Advice>(Kind.class);
        for (var problem : message.getProblemsList()) {
            problems.put(NodeCodec.CONDITION.fromMessage(problem.getKind()), NodeCodec.advice(problem));
        }
        var undecided = EnumSet.noneOf(Kind.class);
        for (var kind : message.getUndecidedList()) {
            undecided.add(NodeCodec.CONDITION.fromMessage(kind));
        }
        return new ConditionReport(problems, undecided);
    }
}
