package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Stack;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.SpecDiff;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Describes what each revision of a stack changed, omitting values that may be secret. */
public final class RevisionChanges {
    /** Docker adds this label to every service; showing it would report an image change twice. */
    private static final String IMAGE_LABEL_SUFFIX = " com.docker.stack.image";

    /** A summary shows the values of these fields, and only the names of the others. */
    private static final List<String> HEADLINE_FIELDS = List.of("image", "deploy.replicas");

    /** How the changed fields of a service are worded. */
    public enum Style {
        /** One line for each field. Scripts read this form, in JSON and with {@code --format}. */
        FIELDS,
        /** One line for each edit, as in {@code diff}. */
        EDITS,
        /** On the line of the service itself. */
        SUMMARY
    }

    private final StackSpec before;
    private final StackSpec after;
    private final Style style;
    private final UnaryOperator<FieldChange> redaction;
    private final List<String> lines = new ArrayList<>();

    private RevisionChanges(StackSpec before, StackSpec after, Style style, boolean showValues) {
        this.before = before;
        this.after = after;
        this.style = style;
        this.redaction = FreeTextFields.redaction(showValues);
    }

    /**
     * Returns the changes by revision number, each relative to the previous retained revision. The oldest revision has
     * nothing to be compared with, so it gets a placeholder line.
     */
    public static Map<Long, List<String>> of(ClusterClient client, Stack stack, Style style, boolean showValues)
            throws ClusterException, InterruptedException {
        var changes = new TreeMap<Long, List<String>>();
        Optional<StackSpec> before = Optional.empty();
        for (var revision : stack.revisions()) {
            var spec = client.revisions().describe(stack.name(), revision.number());
            changes.put(
                    revision.number(),
                    before.map(old -> between(old, spec, style, showValues))
                            .map(lines -> lines.isEmpty() ? List.of("nothing") : lines)
                            .orElse(List.of("oldest retained revision")));
            before = Optional.of(spec);
        }
        return changes;
    }

    private static List<String> between(StackSpec before, StackSpec after, Style style, boolean showValues) {
        var changes = new RevisionChanges(before, after, style, showValues);
        changes.compare("service", StackSpec::services, ServiceSpec::name, RevisionChanges::fields);
        changes.compare("network", StackSpec::networks, NetworkSpec::name, (_, _) -> List.of());
        changes.compare("secret", StackSpec::secrets, SecretSpec::name, (_, _) -> List.of());
        changes.compare("config", StackSpec::configs, ConfigSpec::name, (_, _) -> List.of());
        return List.copyOf(changes.lines);
    }

    /** The lines that the history would show for a revision that made this change; empty if there is no difference. */
    public static List<String> edits(StackSpec before, StackSpec after) {
        return between(before, after, Style.EDITS, true);
    }

    /** One line for each edit of a service, as in {@code diff}. */
    public static List<String> edits(String stack, ServiceSpec before, ServiceSpec after) {
        return FieldLines.of(stack, fields(before, after), UnaryOperator.identity());
    }

    private static List<FieldChange> fields(ServiceSpec before, ServiceSpec after) {
        return SpecDiff.between(before, after).fields().stream()
                .filter(field -> !field.path().endsWith(IMAGE_LABEL_SUFFIX))
                .toList();
    }

    /** {@code fields} finds the differences between two versions of an object. */
    private <T> void compare(
            String kind,
            Function<StackSpec, List<T>> objectsOf,
            Function<T, String> name,
            BiFunction<T, T, List<FieldChange>> fields) {
        var oldObjects = indexByName(objectsOf.apply(before), name);
        var newObjects = indexByName(objectsOf.apply(after), name);
        var names = new TreeSet<>(oldObjects.keySet());
        names.addAll(newObjects.keySet());
        for (var objectName : names) {
            var previous = oldObjects.get(objectName);
            var current = newObjects.get(objectName);
            var title = kind + " " + shortName(objectName);
            if (previous == null) {
                lines.add("+ " + title);
            } else if (current == null) {
                lines.add("- " + title);
            } else if (!previous.equals(current)) {
                addChanged("~ " + title, fields.apply(previous, current));
            }
        }
    }

    private void addChanged(String title, List<FieldChange> fields) {
        lines.add(style == Style.SUMMARY && !fields.isEmpty() ? title + ": " + summary(fields) : title);
        List<String> details = switch (style) {
            case FIELDS -> fields.stream().map(redaction).map(PlanPrinter::line).toList();
            case EDITS -> FieldLines.of(after.name(), fields, redaction);
            case SUMMARY -> List.of();
        };
        details.forEach(line -> lines.add("    " + line));
    }

    private static String summary(List<FieldChange> fields) {
        Stream<String> headlines = fields.stream()
                .filter(field -> HEADLINE_FIELDS.contains(field.path()))
                .map(field ->
                        PlanPrinter.line(FieldLines.withShortDigests(field)).replaceAll(" +", " "));
        Stream<String> attributes = fields.stream()
                .map(FieldChange::path)
                .filter(path -> !HEADLINE_FIELDS.contains(path))
                .map(path -> path.split(" ", 2)[0])
                .distinct();
        return String.join(", ", Stream.concat(headlines, attributes).toList());
    }

    private static <T> Map<String, T> indexByName(List<T> objects, Function<T, String> name) {
        var byName = new TreeMap<String, T>();
        objects.forEach(object -> byName.put(name.apply(object), object));
        return byName;
    }

    private String shortName(String name) {
        var prefix = after.name() + "_";
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }
}
