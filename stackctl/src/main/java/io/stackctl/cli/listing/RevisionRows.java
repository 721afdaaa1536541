package io.stackctl.cli.listing;

import io.stackctl.cli.output.Layout;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.report.ServiceState;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Rows of {@code stackctl history}. */
public final class RevisionRows {
    private static final int SHORT_COMMIT_LENGTH = 12;

    public static final Layout LAYOUT = Layout.of(
            "{{.Revision}}\t{{.When}}\t{{.Author}}\t{{.Git}}\t{{.Result}}\t{{.Message}}\t{{.Caller}}",
            "{{.Revision}}",
            "revision: {{.Revision}}\nat: {{.At}}\nresult: {{.Result}}",
            "Revision",
            "REVISION",
            "When",
            "WHEN",
            "Author",
            "WHO",
            "Caller",
            "CALLER",
            "Who",
            "WHO",
            "Git",
            "GIT",
            "Result",
            "RESULT",
            "Message",
            "MESSAGE",
            "Accepted",
            "ACCEPTED");

    /** The format that lists a revision's changes below it. */
    public static final String WITH_CHANGES = "revision {{.Revision}}  {{.Result}}, {{.When}} by {{.Who}}"
            + "{{if .Message}}: {{.Message}}{{end}}{{if .Accepted}}\n    accepted {{.Accepted}}{{end}}"
            + "{{range .Changes}}\n    {{.}}{{end}}";

    private RevisionRows() {}

    /**
     * Returns the rows, newest first.
     *
     * @param services the stack's current services; changes made directly to a service are shown with the newest
     *     revision
     * @param changes the lines of changes for each revision; empty unless they were requested
     * @param text applied to the free text that {@link #WITH_CHANGES} shows
     */
    public static List<Value.Struct> of(
            Stack stack,
            List<ServiceState> services,
            Instant now,
            Map<Long, List<String>> changes,
            UnaryOperator<String> text) {
        return stack.revisions().reversed().stream()
                .map(revision -> rowWithChanges(revision, changes, text)
                        .put("Revision", Long.toString(revision.number()))
                        .put("At", revision.at().toString())
                        .put("When", Cells.lowercaseAgo(revision.at(), now))
                        .put("Author", revision.author())
                        .put("Caller", revision.caller())
                        .put("Who", text.apply(authorAndCaller(revision)))
                        .put(
                                "Git",
                                revision.gitRevision()
                                        .map(RevisionRows::shortCommit)
                                        .orElse(""))
                        .put("GitRevision", revision.gitRevision().orElse(""))
                        .put("Result", result(stack, revision, services))
                        .put("Message", text.apply(revision.message()))
                        .put("Accepted", String.join("; ", accepted(stack, revision)))
                        .row())
                .toList();
    }

    /**
     * Formats {@code author (caller)}. The client supplies the author unverified, so the authenticated caller is shown
     * too.
     */
    public static String authorAndCaller(StackRevision revision) {
        return authorAndCaller(revision.author(), revision.caller());
    }

    private static String authorAndCaller(String author, String caller) {
        return caller.isEmpty() ? author : (author + " (" + caller + ")").strip();
    }

    /** The default layout, with a column for accepted hazards if there are any. */
    public static Layout layout(Stack stack) {
        return stack.acceptances().isEmpty()
                ? LAYOUT
                : new Layout(LAYOUT.table() + "\t{{.Accepted}}", LAYOUT.quiet(), LAYOUT.raw(), LAYOUT.headers());
    }

    /** Who accepted which hazards, in the revision's deploy or in a change to a service before the next revision. */
    public static List<String> accepted(Stack stack, StackRevision revision) {
        Optional<Instant> next = stack.revisions().stream()
                .filter(later -> later.number() > revision.number())
                .map(StackRevision::at)
                .findFirst();
        return stack.acceptances().stream()
                .filter(acceptance -> !acceptance.at().isBefore(revision.at()))
                .filter(acceptance -> next.map(acceptance.at()::isBefore).orElse(true))
                .map(acceptance -> {
                    String who = authorAndCaller(acceptance.author(), acceptance.caller());
                    return TerminalText.singleLine(
                            String.join(", ", acceptance.tokens()) + " by " + (who.isEmpty() ? "a local client" : who));
                })
                .toList();
    }

    private static RowBuilder rowWithChanges(
            StackRevision revision, Map<Long, List<String>> changes, UnaryOperator<String> text) {
        var row = new RowBuilder();
        return changes.isEmpty()
                ? row
                : row.put(
                        "Changes",
                        Value.of(changes.getOrDefault(revision.number(), List.of()).stream()
                                .map(text)
                                .toList()));
    }

    private static String result(Stack stack, StackRevision revision, List<ServiceState> services) {
        List<String> changed = changedSince(stack, revision, services);
        return state(stack, revision, services)
                + revision.restores()
                        .map(number -> " (restores " + number + ")")
                        .orElse("")
                + (changed.isEmpty() ? "" : ", changed since: " + String.join(", ", changed));
    }

    /** The revision's result in one word. */
    public static String state(Stack stack, StackRevision revision, List<ServiceState> services) {
        boolean canary = stack.current().equals(Optional.of(revision))
                && services.stream()
                        .anyMatch(service -> service.service().canary().isPresent());
        return canary ? "canary" : revision.result().name().toLowerCase(Locale.ROOT);
    }

    /** The services that no longer match the revision, if it is the current one and is not rolling out. */
    public static List<String> changedSince(Stack stack, StackRevision revision, List<ServiceState> services) {
        if (!stack.current().equals(Optional.of(revision)) || revision.result() == StackRevision.Result.ROLLING) {
            return List.of();
        }
        var running = services.stream().map(service -> service.service().spec()).collect(Collectors.toSet());
        return revision.services().entrySet().stream()
                .filter(entry -> !running.contains(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public static String shortCommit(String commit) {
        return commit.length() <= SHORT_COMMIT_LENGTH ? commit : commit.substring(0, SHORT_COMMIT_LENGTH);
    }
}
