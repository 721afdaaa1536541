package io.stackctl.plan;

import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.text.SecretMasking;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The field-by-field differences between two specs, sorted by stable paths.
 *
 * <p>Values that look like secrets are masked, but the change is still reported.
 */
public record SpecDiff(List<FieldChange> fields) {
    public SpecDiff {
        fields = List.copyOf(fields);
    }

    /**
     * Omits equivalent values, and shows the others as written. Some field replaces tasks exactly when {@link
     * ServiceSpec#keepsTasksOf} is false.
     */
    public static SpecDiff between(ServiceSpec before, ServiceSpec after) {
        SpecDiff values = betweenValues(before.withSwarmDefaults(), after.withSwarmDefaults());
        // Spelling out one of swarm's defaults is listed only if nothing else explains the change.
        return values.fields.isEmpty() ? betweenValues(before.withUnsetOf(after), after) : values;
    }

    private static SpecDiff betweenValues(ServiceSpec before, ServiceSpec after) {
        var oldFields = ServiceFields.of(before).all();
        var newFields = ServiceFields.of(after).all();
        var normalized = between(comparableFields(before, after), comparableFields(after, before));
        var diff = new SpecDiff(normalized.fields.stream()
                .map(field -> change(field.path(), oldFields, newFields).orElse(field))
                .toList());
        return after.replacementCause(before).map(diff::withCause).orElseGet(diff::inPlace);
    }

    /** Whether the file has {@code restart: "no"} is known only if both specs record it. */
    private static Fields comparableFields(ServiceSpec spec, ServiceSpec other) {
        String key = ProjectLabels.comparableWith(other, spec).labels().get(ProjectLabels.RESTART_KEY);
        Fields fields = ServiceFields.of(spec.normalized());
        return ProjectLabels.RESTART_STATED.equals(key) ? fields.addInPlace("restart", "no") : fields;
    }

    public static SpecDiff between(NetworkSpec before, NetworkSpec after) {
        return between(NetworkFields.of(before), NetworkFields.of(after));
    }

    /** Compares objects whose only mutable field is their labels. */
    static List<FieldChange> betweenLabels(Map<String, String> before, Map<String, String> after) {
        return between(new Fields().addInPlace("labels", before), new Fields().addInPlace("labels", after))
                .fields();
    }

    private static SpecDiff between(Fields before, Fields after) {
        var paths = new TreeSet<>(before.all().keySet());
        paths.addAll(after.all().keySet());
        var changes = new ArrayList<FieldChange>();
        for (var path : paths) {
            change(path, before.all(), after.all()).ifPresent(changes::add);
        }
        return new SpecDiff(changes);
    }

    private SpecDiff inPlace() {
        return new SpecDiff(
                fields.stream().map(field -> field.withReplacesTasks(false)).toList());
    }

    /** Ensures that a field accounts for the replacement of tasks, even if its old and new values print alike. */
    private SpecDiff withCause(String path) {
        if (fields.stream().anyMatch(FieldChange::replacesTasks)) {
            return this;
        }
        var hidden = Optional.of(FieldChange.HIDDEN);
        var cause = fields.stream()
                .filter(field -> field.path().equals(path))
                .findFirst()
                .orElseGet(() -> new FieldChange(path, hidden, hidden, true, true));
        var changes = new ArrayList<>(fields);
        changes.remove(cause);
        changes.add(cause.withReplacesTasks(true));
        changes.sort(Comparator.comparing(FieldChange::path));
        return new SpecDiff(changes);
    }

    private static Optional<FieldChange> change(
            String path, Map<String, Fields.Field> before, Map<String, Fields.Field> after) {
        var old = Optional.ofNullable(before.get(path));
        var next = Optional.ofNullable(after.get(path));
        if (old.equals(next)) {
            return Optional.empty();
        }
        Fields.Field either = old.or(() -> next).orElseThrow();
        boolean hidden = shouldMask(old) || shouldMask(next);
        return Optional.of(new FieldChange(
                path,
                old.map(field -> hidden ? FieldChange.HIDDEN : field.text()),
                next.map(field -> hidden ? FieldChange.HIDDEN : field.text()),
                hidden,
                either.replacesTasks(),
                either.id()));
    }

    private static boolean shouldMask(Optional<Fields.Field> field) {
        return field.isPresent()
                && SecretMasking.shouldMask(field.get().name(), field.get().text());
    }
}
