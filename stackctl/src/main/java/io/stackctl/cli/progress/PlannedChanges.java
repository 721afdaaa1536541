package io.stackctl.cli.progress;

import io.stackctl.cluster.Progress;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.text.ImageName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says in a few words what the awaited plan changes in a service's tasks. */
final class PlannedChanges {
    private static final String IMAGE = "image";
    private static final Pattern DIGEST = Pattern.compile("(sha256:\\p{XDigit}{12})\\p{XDigit}{52}");

    private PlannedChanges() {}

    static Optional<PlanStep> step(ServiceState service, Expectation expected) {
        return expected.stepsOf(service.name()).findFirst();
    }

    /** Returns a text such as {@code image web:7 -> web:2; environment changed}, or an empty string. */
    static String describe(ServiceState service, Expectation expected) {
        if (!(step(service, expected).orElse(null) instanceof PlanStep.Change change)) {
            return "";
        }
        if (change.onlyRestarts()) {
            return "ended tasks start again";
        }
        boolean undone = !expected.rollback() && goesBack(service.service().progress());
        if (change.effect() instanceof Effect.Scaled(int from, int to)) {
            return undone ? "" : "replicas " + from + " -> " + to;
        }
        var parts = new ArrayList<String>();
        change.fields().stream()
                .filter(field -> field.path().equals(IMAGE) && field.kind() == FieldChange.Kind.CHANGED)
                .map(field -> undone
                        ? images(
                                field.after().orElseThrow(),
                                service.spec().container().image())
                        : images(field.before().orElseThrow(), field.after().orElseThrow()))
                .forEach(parts::add);
        List<String> others = change.fields().stream()
                .filter(FieldChange::replacesTasks)
                .map(field -> field.path().split(" ", 2)[0])
                .filter(key -> !key.equals(IMAGE) && key.chars().anyMatch(Character::isLetterOrDigit))
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            parts.add(TaskDescriptions.joinNames(others) + (undone ? " changed back" : " changed"));
        }
        return TaskDescriptions.oneLine(String.join("; ", parts));
    }

    private static boolean goesBack(Progress progress) {
        return switch (progress) {
            case Progress.Rolling rolling -> rolling.direction() == Progress.Direction.BACK;
            case Progress.Paused paused -> paused.direction() == Progress.Direction.BACK;
            case Progress.RolledBack _ -> true;
            case Progress.Settled _ -> false;
        };
    }

    /** Shows digests only if the names are equal. */
    private static String images(String before, String after) {
        String from = ImageName.parse(before).withoutDigest();
        String to = ImageName.parse(after).withoutDigest();
        String text = from.equals(to) ? before + " -> " + after : from + " -> " + to;
        return IMAGE + " " + DIGEST.matcher(text).replaceAll("$1");
    }
}
