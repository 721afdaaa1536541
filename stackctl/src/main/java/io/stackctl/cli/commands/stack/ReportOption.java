package io.stackctl.cli.commands.stack;

import io.stackctl.cli.ci.JUnitReport;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.progress.ProgressPrinters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --report} option: a JUnit report for CI, written whatever the outcome of the deploy. */
final class ReportOption {
    private static final String JUNIT_PREFIX = "junit=";

    @Option(
            names = "--report",
            paramLabel = "junit=FILE",
            description = "Write a JUnit XML report with one test case per service, even if the deploy fails")
    private String report = "";

    void check() throws CommandException {
        if (!report.isEmpty() && (!report.startsWith(JUNIT_PREFIX) || report.length() == JUNIT_PREFIX.length())) {
            throw CommandException.error(
                    "invalid argument \"" + report + "\" for \"--report\" flag: expected junit=FILE");
        }
    }

    /** {@code services} are the short names of the services in the compose files. */
    ProgressPrinter wrap(CommandContext context, ProgressPrinter printer, String stack, List<String> services) {
        return report.isEmpty()
                ? printer
                : ProgressPrinters.reporting(printer, stack, services, junitReport -> write(context, junitReport));
    }

    private void write(CommandContext context, JUnitReport junitReport) {
        String file = report.substring(JUNIT_PREFIX.length());
        var cases = junitReport.cases().stream()
                .map(each -> new JUnitReport.Case(each.name(), each.problem().map(context::hideSecrets), each.lines()))
                .toList();
        try {
            Files.writeString(Path.of(file), new JUnitReport(junitReport.stack(), junitReport.duration(), cases).xml());
        } catch (IOException failure) {
            context.printNotice("cannot write the report to " + file + ": " + FileErrors.reason(failure));
        } catch (InvalidPathException notPath) {
            context.printNotice("cannot write the report to " + file + ": invalid path");
        }
    }
}
