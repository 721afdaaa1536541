package io.stackctl.wire;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.policy.Permission;
import io.stackctl.policy.Violation;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.ViolationMessage;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Converts violations of the deploy role's policy to and from messages. */
public final class ViolationCodec {
    private ViolationCodec() {}

    public static ViolationMessage toMessage(Violation violation) {
        return ViolationMessage.newBuilder()
                .setSection(violation.section())
                .setName(violation.name())
                .setKey(violation.key())
                .setItem(violation.item())
                .setNeeds(violation.needs().text())
                .build();
    }

    /** Returns empty for a permission that only a newer version knows. The problem's details still describe it. */
    public static Optional<Violation> fromMessage(ViolationMessage message) {
        return Permission.parse(message.getNeeds())
                .map(needs -> new Violation(
                        message.getSection(), message.getName(), message.getKey(), message.getItem(), needs));
    }

    /** Adds the settings of running services that the deploy role may not use. */
    public static void write(List<Advice> violations, DiagnoseReply.Builder reply) {
        violations.forEach(violation -> reply.addViolations(violation.text()));
        if (violations.stream()
                .anyMatch(violation -> !LegacyText.violation(violation.text()).equals(violation))) {
            violations.forEach(violation ->
                    reply.addViolationProblemLengths(violation.problem().length()));
        }
    }

    public static List<Advice> read(DiagnoseReply reply) {
        return IntStream.range(0, reply.getViolationsCount())
                .mapToObj(index -> index < reply.getViolationProblemLengthsCount()
                        ? Advice.split(reply.getViolations(index), reply.getViolationProblemLengths(index))
                        : LegacyText.violation(reply.getViolations(index)))
                .toList();
    }
}
