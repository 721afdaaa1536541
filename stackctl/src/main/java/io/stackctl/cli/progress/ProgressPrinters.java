package io.stackctl.cli.progress;

import io.stackctl.cli.ci.JUnitReport;
import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.ci.WorkflowCommands;
import java.io.PrintStream;
import java.util.List;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Creates progress printers. */
public final class ProgressPrinters {
    private ProgressPrinters() {}

    /**
     * Returns a printer for a terminal. {@code subject} is the name of the awaited stack or service; {@code width}
     * supplies the terminal's columns at each redraw.
     */
    public static ProgressPrinter live(PrintStream err, String subject, boolean color, IntSupplier width) {
        return new LiveProgress(err, subject, color, width);
    }

    /** Returns a printer of timestamped lines for logs. */
    public static ProgressPrinter plain(PrintStream err, String stack, TimeZone zone, boolean printsDetails) {
        return new PlainProgress(err, stack, zone, printsDetails);
    }

    /** Returns a printer of JSON lines for scripts. */
    public static ProgressPrinter json(PrintStream err, String stack) {
        return new JsonProgress(err, stack);
    }

    /** Returns a printer that prints only failures. */
    public static ProgressPrinter quiet(PrintStream err, String subject) {
        return new QuietProgress(err, subject);
    }

    /** Wraps a printer for GitHub Actions. {@code locations} holds the services' source locations by short name. */
    public static ProgressPrinter gitHub(
            ProgressPrinter printer,
            WorkflowCommands commands,
            String subject,
            SortedMap<String, SourceLocation> locations) {
        return new GitHubProgress(printer, commands, subject, locations);
    }

    /**
     * Wraps a printer to write a JUnit report at the end. {@code services} holds the short names of the services in the
     * compose files.
     */
    public static ProgressPrinter reporting(
            ProgressPrinter printer, String stack, List<String> services, Consumer<JUnitReport> target) {
        return new ReportProgress(printer, stack, services, target);
    }
}
