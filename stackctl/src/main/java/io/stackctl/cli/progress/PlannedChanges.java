package io.stackctl.cli.progress;

import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.spec.Mode;
import io.stackctl.spec.StoredReference;
import io.stackctl.text.ImageName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says in a few words what the awaited plan changes in a service's tasks. */
final class PlannedChanges {
    private static final String IMAGE = "image";
    private static final String REPLICAS = "deploy.replicas";
    private static final String CONSTRAINTS = "deploy.placement.constraints";
    private static final Pattern DIGEST = Pattern.compile("(sha256:\\p{XDigit}{12})\\p{XDigit}{52}");

    private PlannedChanges() {}

    static Optional<PlanStep> step(ServiceState service, Expectation expected) {
        return expected.stepsOf(service.name()).findFirst();
    }

    static Optional<Effect.TasksReplaced> replacement(ServiceState service, Expectation expected) {
        return step(service, expected).orElse(null)
                        instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect)
                ? Optional.of(effect)
                : Optional.empty();
    }

    /** A plan's steps do not say how many nodes a global service gains with new constraints, so that has no limit. */
    static int maxAddedReplicas(ServiceState service, Expectation expected) {
        if (!(step(service, expected).orElse(null) instanceof PlanStep.Change change)) {
            return 0;
        }
        if (service.spec().mode() instanceof Mode.Global) {
            return field(change, CONSTRAINTS).isPresent() ? Integer.MAX_VALUE : 0;
        }
        return scaling(change)
                .map(scaled -> Math.max(0, scaled.to() - scaled.from()))
                .orElse(0);
    }

    private static Optional<Effect.Scaled> scaling(PlanStep.Change change) {
        return field(change, REPLICAS)
                .filter(field -> field.kind() == FieldChange.Kind.CHANGED)
                .map(field -> new Effect.Scaled(
                        Integer.parseInt(field.before().orElseThrow()),
                        Integer.parseInt(field.after().orElseThrow())));
    }

    private static Optional<FieldChange> field(PlanStep.Change change, String path) {
        return change.fields().stream()
                .filter(field -> field.path().equals(path))
                .findFirst();
    }

    private static String replicas(Effect.Scaled scaled) {
        return "replicas " + scaled.from() + " -> " + scaled.to();
    }

    /** Returns a text such as {@code image web:7 -> web:2; environment changed}, or an empty string. */
    static String describe(StackStatus status, ServiceState service, Expectation expected) {
        if (!(step(service, expected).orElse(null) instanceof PlanStep.Change change)) {
            return "";
        }
        if (change.onlyRestarts()) {
            return "ended tasks start again";
        }
        boolean undone = ReleaseStage.of(status, service, expected) == ReleaseStage.UNDONE;
        if (change.effect() instanceof Effect.Scaled scaled) {
            return undone ? "" : replicas(scaled);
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
        scaling(change).filter(_ -> !undone).map(PlannedChanges::replicas).ifPresent(parts::add);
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

    /** Shows digests only if the names are equal. */
    private static String images(String oldReference, String newReference) {
        String before = StoredReference.withoutPrefix(oldReference);
        String after = StoredReference.withoutPrefix(newReference);
        String from = ImageName.parse(before).withoutDigest();
        String to = ImageName.parse(after).withoutDigest();
        String text = from.equals(to) ? before + " -> " + after : from + " -> " + to;
        return IMAGE + " " + DIGEST.matcher(text).replaceAll("$1");
    }
}
