package io.stackctl.cli.progress;

import io.stackctl.cli.output.LogExcerpt;
import io.stackctl.report.FailureCause;
import io.stackctl.report.NextStep;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.ServingReplicas;
import io.stackctl.report.TaskDescriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Renders a report as the indented lines below a headline. */
public final class ReportBlock {
    /** The column in which the text of every line starts. */
    public static final int TEXT_COLUMN = 12;

    /** The number of lines of a container's output below the cause. */
    public static final int QUOTED_LINES = 3;

    private static final int MAX_ENTRIES = 5;

    /** Services with all their replicas are listed only up to this line, so that the block stays short. */
    private static final int MAX_COMPLETE_SERVICES = 3;

    private ReportBlock() {}

    /** {@code log} is an excerpt of the failed task's log. A failing health check's output takes its place. */
    public static List<String> lines(ReleaseReport report, List<String> log) {
        return render(
                report,
                report.cause()
                        .map(cause -> quoted(cause.checkOutput().isEmpty() ? log : cause.checkOutput()))
                        .orElse(List.of()),
                report.waits(),
                FailureCause::summary);
    }

    /** Leaves out what containers have written, and the waits, which can quote a health check's output. */
    public static List<String> withoutOutput(ReleaseReport report) {
        return render(report, List.of(), List.of(), FailureCause::summaryWithoutOutput);
    }

    private static List<String> render(
            ReleaseReport report, List<String> quoted, List<String> waits, Function<FailureCause, String> summary) {
        var cause = new ArrayList<String>();
        report.cause().map(summary).ifPresent(cause::add);
        cause.addAll(quoted);
        var lines = new ArrayList<String>();
        add(lines, "Cause:", cause);
        add(lines, "Also:", limited(report.otherCauses().stream().map(summary).toList()));
        add(lines, "Rollback:", report.rollbackFailure().map(summary).stream().toList());
        add(lines, "Waiting:", limited(waits));
        add(lines, "Serving:", serving(report.serving()));
        add(lines, "Note:", report.notes());
        add(lines, "Next:", report.next().stream().map(NextStep::text).toList());
        return lines;
    }

    private static List<String> quoted(List<String> output) {
        return LogExcerpt.of(output, QUOTED_LINES).stream()
                .map(TaskDescriptions::oneLine)
                .map("| "::concat)
                .toList();
    }

    /** A service that lacks replicas, or still serves an earlier version, is never left out. */
    private static List<String> serving(List<ServingReplicas> services) {
        long behind = services.stream().filter(service -> !service.isUpToDate()).count();
        long shown = Math.max(behind, MAX_COMPLETE_SERVICES);
        long others = services.size() - shown;
        if (others <= 1) {
            return services.stream().map(ServingReplicas::text).toList();
        }
        var lines = new ArrayList<>(
                services.stream().limit(shown).map(ServingReplicas::text).toList());
        lines.add(others + " other services, with all their replicas");
        return List.copyOf(lines);
    }

    private static List<String> limited(List<String> entries) {
        if (entries.size() <= MAX_ENTRIES) {
            return entries;
        }
        var lines = new ArrayList<>(entries.subList(0, MAX_ENTRIES));
        lines.add("and " + (entries.size() - MAX_ENTRIES) + " more");
        return lines;
    }

    private static void add(List<String> lines, String label, List<String> entries) {
        for (int index = 0; index < entries.size(); index++) {
            String start = index == 0 ? "  " + label : "";
            lines.add(start + " ".repeat(TEXT_COLUMN - start.length()) + entries.get(index));
        }
    }
}
