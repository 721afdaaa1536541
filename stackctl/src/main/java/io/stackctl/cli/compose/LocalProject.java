package io.stackctl.cli.compose;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.report.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Translates names that are relative to the Compose project in the working directory into the cluster's names. */
public final class LocalProject {
    private LocalProject() {}

    /** Returns the name of the project's stack; empty if there is no project. */
    public static Optional<String> stack(CommandContext context) throws CommandException {
        return stack(context, new FileSelection());
    }

    public static Optional<String> stack(CommandContext context, FileSelection files) throws CommandException {
        return input(context, files).projectName();
    }

    /** Whether {@code COMPOSE_PROJECT_NAME} names the stack, rather than the files or their directory. */
    public static boolean hasChosenName(CommandContext context, FileSelection files) {
        return input(context, files).chosenProjectName().isPresent();
    }

    static boolean isNamed(CommandContext context, FileSelection files, String stack) {
        return input(context, files).isProjectNamed(stack);
    }

    /** Whether the name is that of one of the project's services, and not also that of the project. */
    public static boolean isOnlyService(CommandContext context, FileSelection files, String name) {
        return serviceNames(context, files).contains(name.replace('.', '-')) && !isNamed(context, files, name);
    }

    private static ComposeInput input(CommandContext context, FileSelection files) {
        return new ComposeInput(context, files.applyTo(new ComposeFileOption()), ComposeDialect.PROJECT);
    }

    /** Returns the short names of the services in the project's files, including those of inactive profiles. */
    public static Set<String> serviceNames(CommandContext context, FileSelection files) {
        return input(context, files).serviceProfiles().keySet();
    }

    /** Returns the short names of the services of inactive profiles; none unless {@code stack} is the project's. */
    public static Set<String> inactiveServices(CommandContext context, String stack) {
        var input = input(context, new FileSelection());
        if (!input.isProjectNamed(stack)) {
            return Set.of();
        }
        var profiles = new TreeMap<>(input.serviceProfiles());
        profiles.values().removeIf(input::isActive);
        return profiles.keySet();
    }

    /** Returns the variables of the shell and the project's env files. */
    public static Map<String, String> variables(CommandContext context) {
        return variables(context, new FileSelection());
    }

    public static Map<String, String> variables(CommandContext context, FileSelection files) {
        return input(context, files).variables();
    }

    /** Fails unless the cluster has the project's stack, so that a service of the same name is not used in its place. */
    public static void requireDeployed(ClusterClient client, String stack)
            throws CommandException, ClusterException, InterruptedException {
        if (client.stacks().stream()
                .noneMatch(candidate -> candidate.stack().name().equals(stack))) {
            throw CommandException.error(
                    "this project is not deployed as stack " + stack + StackNames.didYouMean(client, stack)
                            + "; if its stack has another name, specify it, or set COMPOSE_PROJECT_NAME in .env");
        }
    }

    /**
     * Expands {@code db} or {@code db.2} to the name of the project's deployed service or task. Any other name, and a name
     * that the cluster already has for a service, is returned unchanged.
     */
    public static String service(CommandContext context, ClusterClient client, String name)
            throws ClusterException, InterruptedException {
        return service(context, new FileSelection(), client, name);
    }

    public static String service(CommandContext context, FileSelection files, ClusterClient client, String name)
            throws ClusterException, InterruptedException {
        return resolve(context, files, client, name, false);
    }

    /** Like {@link #service}, for commands that also accept stacks. The name of a stack is returned unchanged too. */
    public static String stackOrService(CommandContext context, ClusterClient client, String name)
            throws ClusterException, InterruptedException {
        return resolve(context, new FileSelection(), client, name, true);
    }

    /** Applies {@link #stackOrService} to each name. */
    public static List<String> stacksOrServices(CommandContext context, ClusterClient client, List<String> names)
            throws ClusterException, InterruptedException {
        var resolved = new ArrayList<String>();
        for (var name : names) {
            resolved.add(stackOrService(context, client, name));
        }
        return resolved;
    }

    private static String resolve(
            CommandContext context, FileSelection files, ClusterClient client, String name, boolean acceptsStacks)
            throws ClusterException, InterruptedException {
        var fullName = expand(context, files, client, name);
        if (fullName.isEmpty()) {
            return name;
        }
        var service = beforeDot(name);
        boolean isService = client.services(Optional.empty(), List.of(service)).services().stream()
                .anyMatch(candidate -> candidate.name().equals(service));
        if (isService
                || (acceptsStacks
                        && client.stacks().stream()
                                .anyMatch(candidate -> candidate.stack().name().equals(name)))) {
            context.printNotice("Using the " + (isService ? "service " : "stack ") + name
                    + "; for the project's service of that name, specify " + fullName.get());
            return name;
        }
        return fullName.get();
    }

    /**
     * Returns the full name if the project has a deployed service of this name, even if another service or stack in the
     * cluster has exactly this name.
     */
    public static Optional<String> expand(CommandContext context, ClusterClient client, String name)
            throws ClusterException, InterruptedException {
        return expand(context, new FileSelection(), client, name);
    }

    private static Optional<String> expand(
            CommandContext context, FileSelection files, ClusterClient client, String name)
            throws ClusterException, InterruptedException {
        Optional<String> stack;
        try {
            stack = stack(context, files);
        } catch (CommandException _) {
            // A broken compose file in the working directory or a parent must not affect commands that name their
            // target in full.
            return Optional.empty();
        }
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        var prefix = stack.get() + "_";
        // A dot belongs either to a task name (db.2) or to a service name in the compose file, whose dots become
        // hyphens when it is deployed.
        var dotted = prefix + name.replace('.', '-');
        var plain = prefix + beforeDot(name);
        var deployed = client.services(Optional.empty(), List.of(dotted, plain)).services().stream()
                .filter(service -> service.stackName().equals(stack))
                .map(ServiceState::name)
                .toList();
        boolean isTaskName = deployed.contains(plain) && name.matches("[^.]+\\.\\d.*");
        return deployed.contains(dotted) && !isTaskName
                ? Optional.of(dotted)
                : Optional.of(prefix + name).filter(_ -> deployed.contains(plain));
    }

    private static String beforeDot(String name) {
        int dot = name.indexOf('.');
        return dot > 0 ? name.substring(0, dot) : name;
    }
}
