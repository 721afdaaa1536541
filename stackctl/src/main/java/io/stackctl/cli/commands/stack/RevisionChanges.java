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
    private static final String IMAGE_AS_WRITTEN = " com.docker.stack.image";

    private final StackSpec before;
    private final StackSpec after;
    private final List<String> lines = new ArrayList<>();

    private RevisionChanges(StackSpec before, StackSpec after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Returns the changes by revision number, each relative to the previous retained revision. The oldest revision has
     * no baseline.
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
                .filter(field -> !field.path().endsWith(IMAGE_AS_WRITTEN))
                .map(PlanPrinter::line)
                .toList();
    }

    /** {@code fields} describes the differences between two versions of an object. */
    private <T> void compare(
            String kind,
            Function<StackSpec, List<T>> of,
            Function<T, String> name,
            BiFunction<T, T, List<String>> fields) {
        var old = named(of.apply(before), name);
        var now = named(of.apply(after), name);
        var names = new TreeSet<>(old.keySet());
        names.addAll(now.keySet());
        for (var each : names) {
            var was = Optional.ofNullable(old.get(each));
            var is = Optional.ofNullable(now.get(each));
            if (!was.equals(is)) {
                lines.add((was.isEmpty() ? "+ " : is.isEmpty() ? "- " : "~ ") + kind + " " + shortName(each));
                if (was.isPresent() && is.isPresent()) {
                    fields.apply(was.get(), is.get()).forEach(line -> lines.add("    " + line));
                }
            }
        }
    }

    private static <T> Map<String, T> named(List<T> all, Function<T, String> name) {
        var named = new TreeMap<String, T>();
        all.forEach(each -> named.put(name.apply(each), each));
        return named;
    }

    private String shortName(String name) {
        var prefix = after.name() + "_";
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }
}
