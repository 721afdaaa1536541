package io.stackctl.cli.commands.stack;

import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.output.WordWrap;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.report.FailureCause;
import io.stackctl.report.FailureCauses;
import io.stackctl.report.ServiceState;
import io.stackctl.template.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats a stack's revisions for a terminal. Free text goes below its row, so that it cannot widen the other rows.
 *
 * @param changes the lines of changes for each revision
 * @param brief whether a revision shows only its first few changes
 */
record HistoryScreen(StackReport report, Map<Long, List<String>> changes, boolean brief, int width) {
    private static final int MAX_WIDTH = 100;
    private static final int MAX_BRIEF_CHANGES = 4;
    private static final String ROW = "%-10s%-12s%-24s";
    private static final String LABEL = "  %-9s";

    String text() {
        var lines = new ArrayList<>(List.of(ROW.formatted("REVISION", "RESULT", "WHEN") + "WHO"));
        stack().revisions().reversed().forEach(revision -> lines.addAll(entry(revision)));
        return lines.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    private Stack stack() {
        return report.deploy().stack();
    }

    private List<String> entry(StackRevision revision) {
        List<ServiceState> services = report.status().services();
        String cells = ROW.formatted(
                revision.number(),
                RevisionRows.state(stack(), revision, services),
                Cells.lowercaseAgo(revision.at(), report.status().at()));
        var lines = new ArrayList<>(wrap(cells, who(revision)));
        lines.addAll(labeled("Message:", message(revision)));
        RevisionRows.accepted(stack(), revision).forEach(text -> lines.addAll(labeled("Accepts:", text)));
        cause(revision).ifPresent(cause -> lines.addAll(labeled("Cause:", cause.summaryWithoutOutput())));
        lines.addAll(changeLines(changes.getOrDefault(revision.number(), List.of())));
        List<String> drifted = RevisionRows.changedSince(stack(), revision, services);
        if (!drifted.isEmpty()) {
            lines.addAll(labeled("Drift:", String.join(", ", drifted) + " changed since this revision"));
        }
        return lines;
    }

    private Optional<FailureCause> cause(StackRevision revision) {
        var failures = new FailureCauses(report.facts());
        Optional<FailureCause> own = failures.ofRevision(stack(), revision);
        // The oldest revision may be the rollback of one that no longer has a row.
        return revision.equals(stack().revisions().getFirst())
                ? own.or(() -> failures.undoneBy(stack(), revision))
                : own;
    }

    private static boolean isAutomatic(StackRevision revision) {
        return revision.origin() instanceof RevisionOrigin.AutomaticRollback;
    }

    private static String who(StackRevision revision) {
        var parts = new ArrayList<String>();
        parts.add(isAutomatic(revision) ? "automatic rollback" : RevisionRows.authorAndCaller(revision));
        revision.restores().ifPresent(number -> parts.add("restores " + number));
        revision.gitRevision().ifPresent(commit -> parts.add("git " + RevisionRows.shortCommit(commit)));
        parts.removeIf(String::isEmpty);
        return String.join(", ", parts);
    }

    private static String message(StackRevision revision) {
        return revision.origin()
                .rollback()
                .map(RevisionOrigin.AutomaticRollback::notes)
                .orElse(revision.message());
    }

    private List<String> changeLines(List<String> all) {
        List<String> shown = brief && all.size() > MAX_BRIEF_CHANGES ? all.subList(0, MAX_BRIEF_CHANGES - 1) : all;
        var lines = new ArrayList<String>();
        for (String change : shown) {
            String indent =
                    change.substring(0, change.length() - change.stripLeading().length());
            lines.addAll(wrap(LABEL.formatted(lines.isEmpty() ? "Changes:" : "") + indent, change.strip()));
        }
        if (shown.size() < all.size()) {
            lines.addAll(labeled("", "and " + (all.size() - shown.size()) + " more; add --changes to see all"));
        }
        return lines;
    }

    private List<String> labeled(String label, String text) {
        return text.isBlank() ? List.of() : wrap(LABEL.formatted(label), text);
    }

    private List<String> wrap(String prefix, String text) {
        return WordWrap.hanging(prefix, TerminalText.singleLine(text), Math.min(width, MAX_WIDTH));
    }
}
