package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.DataLoss;
import io.stackctl.template.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Formats the section of a plan, or of a deploy's output, that lists the data that services can no longer reach. */
final class DataLossText {
    static final String HEADING = "Data that services can no longer reach";

    private DataLossText() {}

    /** Prints the losses of an applied plan on stderr even with {@code --quiet}, or as events with {@code --progress json}. */
    static void print(List<DataLoss> losses, CommandContext context, WaitOptions wait, ProgressPrinter printer) {
        if (wait.printsJson()) {
            losses.forEach(loss -> printer.showMessage(
                    "data loss: " + loss.report(), context.clock().instant()));
        } else {
            withHeading(entries(losses, DataLoss::outcome)).stream()
                    .map(TerminalText::singleLine)
                    .forEach(context::printNotice);
        }
    }

    /** The heading and the losses; empty if there are none. */
    static List<String> section(List<DataLoss> losses) {
        return withHeading(entries(losses));
    }

    private static List<String> withHeading(List<String> entries) {
        var lines = new ArrayList<>(entries);
        if (!lines.isEmpty()) {
            lines.addFirst(HEADING + ":");
        }
        return lines;
    }

    static List<String> entries(List<DataLoss> losses) {
        return entries(losses, DataLoss::remedy);
    }

    private static List<String> entries(List<DataLoss> losses, Function<DataLoss, String> advice) {
        var lines = new ArrayList<String>();
        for (var loss : losses) {
            lines.add("! " + loss.subject() + ": " + loss.cause());
            lines.add("    " + advice.apply(loss));
        }
        return lines;
    }
}
