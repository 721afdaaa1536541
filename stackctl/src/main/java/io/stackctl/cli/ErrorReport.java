package io.stackctl.cli;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.listing.FilterException;
import io.stackctl.template.TemplateException;

/** Converts an exception thrown by a command into a message for stderr and an exit code. */
final class ErrorReport {
    private ErrorReport() {}

    /** The message and the exit code. */
    record Report(String text, ExitCode code) {}

    /** Rethrows unexpected exceptions, so that bugs show their stack trace. */
    static Report of(Exception failure) {
        return switch (failure) {
            case CommandException command -> new Report(text(command), command.code());
            case ClusterException cluster -> new Report(text(cluster), code(cluster.reason()));
            case TemplateException template -> new Report(text(template), ExitCode.ERROR);
            case FilterException filter -> new Report(text(filter), ExitCode.ERROR);
            case InterruptedException _ -> new Report("interrupted", ExitCode.INTERRUPTED);
            case RuntimeException bug -> throw bug;
            default -> throw new IllegalStateException(failure);
        };
    }

    private static String text(Exception failure) {
        return String.valueOf(failure.getMessage());
    }

    private static String text(ClusterException failure) {
        String message = text((Exception) failure);
        var text = new StringBuilder(message);
        failure.details().stream()
                .filter(detail -> !message.contains(detail))
                .forEach(detail -> text.append("\n  ").append(detail));
        return text.toString();
    }

    private static ExitCode code(ClusterException.Reason reason) {
        return switch (reason) {
            case NO_DAEMON, UNREACHABLE, NO_CLUSTER, UNSUPPORTED, NOT_FOUND, REFUSED, TRY_AGAIN, TIMEOUT, OTHER ->
                ExitCode.ERROR;
            case CANNOT_BE_PLACED -> ExitCode.CANNOT_BE_PLACED;
            case LOCKED, STALE_PLAN, SUPERSEDED -> ExitCode.CONFLICT;
            case HAZARD -> ExitCode.HAZARD;
        };
    }
}
