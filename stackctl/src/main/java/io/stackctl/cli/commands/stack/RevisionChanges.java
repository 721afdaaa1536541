package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Stack;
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

/** Describes what each revision of a stack changed, omitting values that may be secret. */
public final class RevisionChanges {
    /** Docker adds this label to every service; showing it would report an image change twice. */
    private static final String IMAGE_LABEL_SUFFIX = " com.docker.stack.image";

    private final StackSpec before;
    private final StackSpec after;
    private final List<String> lines = new ArrayList<>();

    private RevisionChanges(StackSpec before, StackSpec after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Returns the changes by revision number, each relative to the previous retained revision. The oldest revision has
     * nothing to be compared with, so it gets a placeholder line.
     */
    public static Map<Long, List<String>> of(ClusterClient client, Stack stack)
            throws ClusterException, InterruptedException {
        var changes = new TreeMap<Long, List<String>>();
        Optional<StackSpec> before = Optional.empty();
        for (var revision : stack.revisions()) {
            var spec = client.revisions().describe(stack.name(), revision.number());
            changes.put(
                    revision.number(),
                    before.map(old -> between(old, spec)).orElse(List.of("oldest retained revision")));
            before = Optional.of(spec);
        }
        return changes;
    }

    static List<String> between(StackSpec before, StackSpec after) {
        var changes = new RevisionChanges(before, after);
        changes.compare("service", StackSpec::services, ServiceSpec::name, RevisionChanges::fields);
        changes.compare("network", StackSpec::networks, NetworkSpec::name, (_, _) -> List.of());
        changes.compare("secret", StackSpec::secrets, SecretSpec::name, (_, _) -> List.of());
        changes.compare("config", StackSpec::configs, ConfigSpec::name, (_, _) -> List.of());
        return changes.lines.isEmpty() ? List.of("nothing") : List.copyOf(changes.lines);
    }

    /** One line for each changed field of a service. */
    public static List<String> fields(ServiceSpec before, ServiceSpec after) {
        return SpecDiff.between(before, after).fields().stream()
                .filter(field -> !field.path().endsWith(IMAGE_LABEL_SUFFIX))
                .map(PlanPrinter::line)
                .toList();
    }

    /** {@code fields} describes the differences between two versions of an object. */
    private <T> void compare(
            String kind,
            Function<StackSpec, List<T>> objectsOf,
            Function<T, String> name,
            BiFunction<T, T, List<String>> fields) {
        var oldObjects = indexByName(objectsOf.apply(before), name);
        var newObjects = indexByName(objectsOf.apply(after), name);
        var names = new TreeSet<>(oldObjects.keySet());
        names.addAll(newObjects.keySet());
        for (var objectName : names) {
            var previous = Optional.ofNullable(oldObjects.get(objectName));
            var current = Optional.ofNullable(newObjects.get(objectName));
            if (!previous.equals(current)) {
                lines.add((previous.isEmpty() ? "+ " : current.isEmpty() ? "- " : "~ ") + kind + " "
                        + shortName(objectName));
                if (previous.isPresent() && current.isPresent()) {
                    fields.apply(previous.get(), current.get()).forEach(line -> lines.add("    " + line));
                }
            }
        }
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
