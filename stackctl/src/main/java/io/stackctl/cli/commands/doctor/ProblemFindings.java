package io.stackctl.cli.commands.doctor;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;

/** Shows the cluster's problems as findings. Scripts depend on the check names, texts and levels of 1.0.0. */
public final class ProblemFindings {
    private ProblemFindings() {}

    public static Finding of(Problem problem) {
        var finding = new Finding(
                level(problem), check(problem), text(problem), problem.remedy().text());
        return isolatesNode(problem) ? finding.isolating(problem.subject()) : finding;
    }

    /** A node reports the loss of its address as a condition of its routes. */
    private static boolean isolatesNode(Problem problem) {
        return problem.kind() == ProblemKind.NODE_DOWN
                || (problem.kind() == ProblemKind.NODE_CONDITION
                        && problem.id().endsWith("/" + NodeCondition.Kind.ROUTES.label()));
    }

    /** 1.0.0 showed quarantines only to admins, so the other roles keep their exit code. */
    static Finding forRole(Problem problem, Grant grant) {
        if (grant.isAdmin() || problem.kind() != ProblemKind.QUARANTINED) {
            return of(problem);
        }
        return Finding.warn(check(problem), text(problem), problem.remedy().text());
    }

    /** The exit code tells scripts whether the cluster works, and must not block the deploy that repairs a service. */
    private static Finding.Level level(Problem problem) {
        boolean fails = problem.severity() == Problem.Severity.CRITICAL && problem.kind() != ProblemKind.SERVICE_DOWN;
        return fails ? Finding.Level.FAIL : Finding.Level.WARN;
    }

    private static String check(Problem problem) {
        if (problem.kind() == ProblemKind.VOLUME_WAIT) {
            return "volumes";
        }
        if (problem.kind() == ProblemKind.FIREWALL_BYPASSED) {
            return PublishedPortChecks.CHECK;
        }
        if (problem.kind() == ProblemKind.NETWORK_UNENCRYPTED) {
            return "network " + problem.subject();
        }
        return switch (problem.kind().category()) {
            case NODE -> "node " + problem.subject();
            case WORKLOAD -> (problem.subject().equals(problem.stack()) ? "stack " : "service ") + problem.subject();
            case VOLUME -> problem.kind() == ProblemKind.RESTORE_STALLED ? "restores" : "volumes";
            case BACKUP -> "backups";
            case CLUSTER -> problem.subject();
        };
    }

    private static String text(Problem problem) {
        ProblemKind kind = problem.kind();
        String message = problem.message();
        if (kind == ProblemKind.NODE_DOWN) {
            return "down" + problem.since().map(since -> " since " + since).orElse("")
                    + (message.isEmpty() ? "" : ": " + message);
        }
        if (kind == ProblemKind.VOLUME_WAIT) {
            return problem.subject() + " cannot be placed: " + message;
        }
        return kind.category() == ProblemKind.Category.WORKLOAD ? kind.label() + ": " + message : message;
    }
}
