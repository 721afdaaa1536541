package io.stackctl.wire;

import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Remedy;
import io.stackctl.wire.proto.ActiveProblemMessage;
import io.stackctl.wire.proto.ListProblemsReply;
import java.util.List;

/** Converts the list of problems to and from its message. */
public final class ProblemCodec {
    private ProblemCodec() {}

    public static ListProblemsReply toMessage(List<Problem> problems) {
        var reply = ListProblemsReply.newBuilder();
        for (Problem problem : problems) {
            var message = ActiveProblemMessage.newBuilder()
                    .setKind(problem.kind().label())
                    .setId(problem.id())
                    .setOccurrence(problem.occurrence())
                    .setCritical(problem.severity() == Problem.Severity.CRITICAL)
                    .setSubject(problem.subject())
                    .setStack(problem.stack())
                    .setMessage(problem.message())
                    .setRemedy(problem.remedy().text());
            problem.since().ifPresent(since -> message.setSince(Scalars.toMessage(since)));
            reply.addProblems(message);
        }
        return reply.build();
    }

    public static List<Problem> read(ListProblemsReply reply) throws DecodeException {
        return Decoding.each(reply.getProblemsList(), ProblemCodec::problem);
    }

    private static Problem problem(ActiveProblemMessage message) throws DecodeException {
        ProblemKind kind = ProblemKind.ofLabel(message.getKind());
        return new Problem(
                kind,
                kind == ProblemKind.OTHER ? message.getKind() + "/" + message.getId() : message.getId(),
                message.getOccurrence(),
                message.getCritical() ? Problem.Severity.CRITICAL : Problem.Severity.WARNING,
                message.getSubject(),
                message.getStack(),
                message.getMessage(),
                Remedy.of(message.getRemedy()),
                Decoding.when(message.hasSince(), message.getSince(), at -> Scalars.fromMessage(at)));
    }
}
