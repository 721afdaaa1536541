package io.stackctl.spec.project;

import io.stackctl.spec.Defaults;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Marks the services that are started, awaited and restarted as in Docker Compose. The mark is a service label, so
 * adding or removing it replaces no task.
 */
public final class ProjectLifecycle {
    /** The service label. A one-off task does not inherit it. */
    public static final String LABEL = "io.stackctl.lifecycle";

    /** The service label for {@code restart: true} in {@code depends_on}: a comma-separated list of names within the stack. */
    public static final String RESTART_WITH_LABEL = "io.stackctl.restart-with";

    private static final String SERVICE = "compose";
    private static final String ONE_SHOT = "compose-one-shot";

    /** The parsed {@link #LABEL}. */
    private enum Kind {
        SWARM,
        COMPOSE,
        COMPOSE_ONE_SHOT;

        static Kind of(ServiceSpec spec) {
            if (spec.schedule().isPresent()) {
                return SWARM;
            }
            return switch (spec.labels().get(LABEL)) {
                case SERVICE -> COMPOSE;
                case ONE_SHOT -> COMPOSE_ONE_SHOT;
                case null, default -> SWARM;
            };
        }
    }

    private ProjectLifecycle() {}

    /** Returns the stack with {@link #LABEL} on all of its services. */
    public static StackSpec withLifecycleLabel(StackSpec stack) {
        var awaited = new TreeSet<String>();
        stack.services().stream()
                .flatMap(service -> service.dependencies().stream())
                .forEach(dependencies -> dependencies.on().forEach((name, condition) -> {
                    if (condition == Condition.COMPLETED) {
                        awaited.add(stack.name() + "_" + name);
                    }
                }));
        return stack.withServices(stack.services().stream()
                .map(service -> withLifecycleLabel(service, awaited.contains(service.name())))
                .toList());
    }

    /** {@code awaited}: whether another service waits for this one to complete. */
    public static ServiceSpec withLifecycleLabel(ServiceSpec spec, boolean awaited) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(LABEL, awaited && spec.restart().condition() != Restart.Condition.ANY ? ONE_SHOT : SERVICE);
        return spec.withLabels(labels);
    }

    /**
     * Whether the service follows Compose's lifecycle rules. False for a service with a cron schedule, even if it has
     * the label.
     */
    public static boolean applies(ServiceSpec spec) {
        return Kind.of(spec) != Kind.SWARM;
    }

    /** Whether a task of the service starts its predecessor's container again. Every run of a job gets a new one. */
    public static boolean keepsContainers(ServiceSpec spec) {
        return applies(spec) && !spec.mode().job();
    }

    /** The command that gives the service new containers, although it has not changed. */
    public static String recreateCommand(ServiceSpec spec) {
        return Namespace.of(spec)
                .filter(_ -> keepsContainers(spec))
                .map(stack ->
                        "stackctl up --force-recreate --project --service " + shortName(spec, stack) + " " + stack)
                .orElse("stackctl service update --force " + spec.name());
    }

    private static String shortName(ServiceSpec spec, String stack) {
        return spec.name().replaceFirst("^" + Pattern.quote(stack + "_"), "");
    }

    /** Whether the service's rollout lasts until its tasks have completed, because other services wait for that. */
    public static boolean isOneShot(ServiceSpec spec) {
        return Kind.of(spec) == Kind.COMPOSE_ONE_SHOT;
    }

    /** Whether a deploy that replaces the tasks of {@code dependency} must replace those of {@code spec} too. */
    public static boolean restartsWith(ServiceSpec spec, ServiceSpec dependency) {
        return restartTriggers(spec).contains(dependency.name());
    }

    /** The full names of the services that {@link #RESTART_WITH_LABEL} lists. Empty outside a stack. */
    public static List<String> restartTriggers(ServiceSpec spec) {
        String names = spec.labels().get(RESTART_WITH_LABEL);
        Optional<String> stack = Namespace.of(spec);
        if (names == null || stack.isEmpty()) {
            return List.of();
        }
        return Stream.of(names.split(",", -1))
                .map(name -> stack.get() + "_" + name)
                .toList();
    }

    /**
     * Whether an unhealthy task is stopped. In a project, the task is stopped only if the file has a
     * {@code deploy.restart_policy}, and the task was healthy before and is certain to get a replacement.
     */
    public static boolean stopsUnhealthy(ServiceSpec spec, boolean wasHealthy) {
        boolean explicit = spec.labels().containsKey(ProjectLabels.RESTART_POLICY) || !fitsRestartKey(spec.restart());
        return !applies(spec) || (wasHealthy && explicit && isAlwaysReplaced(spec));
    }

    /** Records that the file has a {@code deploy.restart_policy}, where that matters and the spec does not show it. */
    public static ServiceSpec withExplicitRestartPolicy(ServiceSpec spec) {
        if (!applies(spec) || !isAlwaysReplaced(spec) || !fitsRestartKey(spec.restart())) {
            return spec;
        }
        var labels = new TreeMap<>(spec.labels());
        labels.put(ProjectLabels.RESTART_POLICY, "true");
        return spec.withLabels(labels);
    }

    private static boolean isAlwaysReplaced(ServiceSpec spec) {
        return !isOneShot(spec)
                && spec.restart().condition() != Restart.Condition.NONE
                && spec.restart().maxAttempts() == 0;
    }

    /** The {@code restart} key sets neither a delay nor a window. */
    private static boolean fitsRestartKey(Restart restart) {
        return restart.delay().equals(Defaults.RESTART.delay())
                && restart.window().equals(Defaults.RESTART.window());
    }

    /**
     * Returns a task's spec with the service's current lifecycle labels and restart policy, which change without
     * replacing tasks.
     */
    public static ServiceSpec withCurrentLifecycle(ServiceSpec task, ServiceSpec service) {
        if (!applies(task) && !applies(service)) {
            return task;
        }
        var labels = new TreeMap<>(task.labels());
        for (String key : List.of(LABEL, ProjectLabels.RESTART_POLICY)) {
            labels.compute(key, (_, _) -> service.labels().get(key));
        }
        return task.withLabels(labels).withRestart(service.restart());
    }
}
