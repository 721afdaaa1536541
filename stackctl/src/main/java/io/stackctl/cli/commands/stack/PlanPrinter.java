package io.stackctl.cli.commands.stack;

import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.client.Responses.Preview;
import io.stackctl.cli.output.Markdown;
import io.stackctl.inspect.SpecDetails;
import io.stackctl.outage.Downtime;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.Subject;
import io.stackctl.report.Expectation;
import io.stackctl.template.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a plan as text: a line for each changed object, its changed fields, and a summary. */
public final class PlanPrinter {
    private static final int OBJECT_WIDTH = 23;
    private static final int FIELD_WIDTH = 12;

    private final StackPlan plan;
    private final ForecastText forecast;
    private final Downtime downtime;
    private final List<String> uncheckedServices;
    private final List<String> notes;
    private final List<String> lines = new ArrayList<>();

    private final Map<String, List<String>> contents;
    private final UnaryOperator<FieldChange> redaction;

    private PlanPrinter(Preview preview, List<String> notes, boolean showValues, Map<String, List<String>> contents) {
        this.contents = contents;
        this.redaction = FreeTextFields.redaction(showValues);
        this.plan = preview.plan();
        this.forecast = new ForecastText(plan, preview.forecast());
        this.downtime = preview.downtime();
        this.uncheckedServices = preview.uncheckedServices();
        this.notes = Stream.concat(preview.warnings().stream().map("! "::concat), notes.stream())
                .toList();
    }

    /** {@code notes} are messages about the compose files, printed with the other warnings. */
    public static String text(Preview preview, List<String> notes, boolean showValues) {
        return text(preview, notes, showValues, Map.of(), PlanHazards.NONE);
    }

    /** {@code contents} has the lines to print below each changed config, by its name. */
    static String text(
            Preview preview,
            List<String> notes,
            boolean showValues,
            Map<String, List<String>> contents,
            PlanHazards hazards) {
        var sections = new ArrayList<>(DataLossText.section(preview.plan().dataLoss()));
        sections.addAll(hazards.lines());
        return new PlanPrinter(preview, notes, showValues, contents)
                .print(sections).stream().map(TerminalText::singleLine).collect(Collectors.joining("\n", "", "\n"));
    }

    /**
     * Renders the plan as Markdown, for a comment on a pull request. Without {@code showValues}, it shows that a
     * free-text field changed but not its content.
     */
    static String markdown(
            Preview preview,
            List<String> notes,
            boolean showValues,
            Map<String, List<String>> contents,
            PlanHazards hazards) {
        var lines = new PlanPrinter(preview, notes, showValues, contents)
                .print(List.of()).stream()
                        .map(line -> line.startsWith("~") ? "!" + line.substring(1) : line)
                        .toList();
        var losses = DataLossText.entries(preview.plan().dataLoss());
        return "### " + preview.plan().stack() + "\n\n" + Markdown.codeBlock("diff", lines)
                + markdownSection(DataLossText.HEADING, losses) + markdownSection("Hazards", hazards.lines());
    }

    private static String markdownSection(String heading, List<String> lines) {
        return lines.isEmpty() ? "" : "\n#### " + heading + "\n\n" + Markdown.codeBlock("diff", lines);
    }

    /** Hides free text, because the progress of a rollback often ends up in a pipeline's log. */
    static List<String> rollback(Preview preview) {
        var printer = new PlanPrinter(preview, List.of(), false, Map.of());
        for (PlanStep step : preview.plan().steps()) {
            if (step instanceof PlanStep.Remove) {
                printer.addObject("-", step.subject(), "not in the restored revision");
            } else {
                printer.addStep(step);
            }
        }
        printer.lines.addAll(printer.forecast.warningsOfRollback());
        printer.addDowntime();
        return printer.lines;
    }

    /** Returns the lines of the plan. The {@code sections} are inserted before the summary. */
    private List<String> print(List<String> sections) {
        if (plan.to() == plan.from()) {
            lines.add(plan.stack() + "  revision " + plan.from() + ", "
                    + Expectation.unchangedMessage(uncheckedServices));
            addUnchanged();
            addDrift();
            lines.addAll(notes);
            addVolumes();
            lines.addAll(forecast.warnings());
            addDowntime();
            lines.addAll(sections);
            return lines;
        }
        lines.add(plan.stack() + "  revision " + plan.from() + " -> " + plan.to() + " (not applied)");
        plan.steps().forEach(this::addStep);
        addDrift();
        lines.addAll(notes);
        addVolumes();
        lines.addAll(FailureActionText.lines(plan));
        lines.addAll(forecast.placement());
        addDowntime();
        lines.addAll(sections);
        var summary = plan.summary();
        lines.add("Plan: %d to create, %d to change (%s), %d to remove.   plan %s"
                .formatted(summary.create(), summary.change(), forecast.totals(), summary.remove(), plan.id()));
        return lines;
    }

    private void addStep(PlanStep step) {
        switch (step) {
            case PlanStep.Create(var subject, int tasks) ->
                addObject("+", subject, tasks == 0 ? "" : count(tasks, "task", "tasks"));
            case PlanStep.Remove(var subject, int tasks, var _) ->
                addObject(
                        "-",
                        subject,
                        (tasks == 0 ? "" : count(tasks, "task", "tasks") + " stopped ")
                                + (isUpload(subject)
                                        ? "(no longer bound)"
                                        : "(no longer in the compose file; --prune)"));
            case PlanStep.NewVersion(var subject, var _, var _, var usedBy, var files) -> {
                addObject(
                        "~",
                        subject,
                        "content changed" + (usedBy.isEmpty() ? "" : "; used by " + String.join(", ", usedBy)));
                files.forEach(file -> lines.add("    " + line(file)));
                if (subject.kind() == ObjectKind.CONFIG) {
                    contents.getOrDefault(subject.name(), List.of()).forEach(line -> lines.add("    " + line));
                }
            }
            case PlanStep.Change change
            when change.onlyRestarts() -> addObject("=", change.subject(), "ended tasks start again");
            case PlanStep.Change change -> {
                addObject("~", change.subject(), forecast.headline(change));
                addFields(change.fields());
                defaultOrder(change.effect()).ifPresent(text -> lines.add("    " + text));
            }
            case PlanStep.Keep(var subject, var reason) -> {
                if (reason == PlanStep.Keep.Reason.NOT_IN_FILES) {
                    addObject("=", subject, "kept: no longer in the compose file; use --prune to remove it");
                }
            }
        }
    }

    private static boolean isImage(FieldChange field) {
        return field.path().equals("image");
    }

    private static boolean isImageLabel(FieldChange field) {
        return field.path().equals(FreeTextFields.IMAGE_LABEL);
    }

    private boolean isUpload(Subject subject) {
        return subject.kind() == ObjectKind.CONFIG
                && subject.name().startsWith(plan.stack() + "_" + ProjectBinds.CONFIG_PREFIX);
    }

    private void addUnchanged() {
        plan.steps().stream()
                .filter(step -> step instanceof PlanStep.Keep || step instanceof PlanStep.Change)
                .forEach(this::addStep);
    }

    private void addObject(String mark, Subject subject, String effect) {
        var prefix = plan.stack() + "_";
        var name = subject.name().startsWith(prefix) ? subject.name().substring(prefix.length()) : subject.name();
        lines.add((mark + " " + padded(subject.kind().text() + " " + name, OBJECT_WIDTH) + effect).stripTrailing());
    }

    private void addFields(List<FieldChange> fields) {
        boolean showsImage = fields.stream().anyMatch(PlanPrinter::isImage);
        var distinct = fields.stream()
                .filter(field -> !(showsImage && isImageLabel(field)))
                .toList();
        FieldLines.of(plan.stack(), distinct, redaction).forEach(line -> lines.add("    " + line));
    }

    /** Formats a field with its old and new values. */
    static String line(FieldChange field) {
        var values = switch (field.kind()) {
            case ADDED -> "+ " + (field.hidden() ? "(hidden)" : field.after().orElse(""));
            case REMOVED -> "- " + (field.hidden() ? "(hidden)" : field.before().orElse(""));
            case CHANGED ->
                field.hidden()
                        ? "(value changed, hidden)"
                        : field.before().orElse("") + " -> " + field.after().orElse("");
        };
        return TerminalText.singleLine(padded(field.path(), FIELD_WIDTH) + " " + values);
    }

    static String effect(Effect effect) {
        return switch (effect) {
            case Effect.InPlace() -> "in place: no task restarts";
            case Effect.Resumed() -> "the paused rollout resumes";
            case Effect.Remade() -> "recreated; not in use";
            case Effect.Scaled(int from, int to) -> "scaled from " + from + " to " + to;
            case Effect.TasksReplaced replaced ->
                count(replaced.tasks(), "task", "tasks") + " replaced, " + order(replaced) + ", " + pace(replaced);
        };
    }

    private static Optional<String> defaultOrder(Effect effect) {
        return effect instanceof Effect.TasksReplaced replaced && replaced.tasks() > 0
                ? replaced.defaultReason()
                        .map(reason -> SpecDetails.word(reason.order()) + " by default, because " + reason.text())
                : Optional.empty();
    }

    static String pace(Effect.TasksReplaced effect) {
        return effect.parallelism() == 0 ? "all at once" : effect.parallelism() + " at a time";
    }

    static String order(Effect.TasksReplaced effect) {
        return effect.forcedStopFirst()
                ? "stop-first (no room for start-first)"
                : effect.order().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void addDrift() {
        var withOtherImage = plan.drift().stream()
                .filter(drift -> drift.field().filter(PlanPrinter::isImage).isPresent())
                .map(drift -> drift.service())
                .collect(Collectors.toSet());
        for (var drift : plan.drift()) {
            if (withOtherImage.contains(drift.service())
                    && drift.field().filter(PlanPrinter::isImageLabel).isPresent()) {
                continue;
            }
            lines.add("! drift: " + drift.service() + " "
                    + drift.field()
                            .map(FieldLines::withShortDigests)
                            .map(redaction)
                            .map(this::describeDrift)
                            .orElse("was removed manually, but is part of revision " + plan.from()));
        }
    }

    private String describeDrift(FieldChange field) {
        return "%s is %s in the cluster, %s in revision %d"
                .formatted(
                        field.path(),
                        field.after().orElse("absent"),
                        field.before().orElse("absent"),
                        plan.from());
    }

    private void addDowntime() {
        lines.addAll(DowntimeText.outages(downtime));
    }

    private void addVolumes() {
        for (var volume : plan.placement().volumes()) {
            var locations = new ArrayList<String>();
            if (!volume.nodes().isEmpty()) {
                locations.add("on " + String.join(", ", volume.nodes()));
            }
            if (!volume.newNodes().isEmpty()) {
                locations.add("will be created on " + String.join(", ", volume.newNodes()));
            }
            lines.add("Volume " + volume.name() + ": " + String.join("; ", locations));
        }
    }

    private static String count(int number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }
}
