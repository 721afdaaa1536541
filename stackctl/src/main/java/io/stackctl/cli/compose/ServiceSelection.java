package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that limit a deploy to some of the services in its files. */
final class ServiceSelection {
    @Option(
            names = "--service",
            paramLabel = "NAME",
            description =
                    "Include only this service and its dependencies, and leave the others as they are; may be repeated")
    private List<String> services = new ArrayList<>();

    @Option(names = "--no-deps", description = "With --service, do not include or wait for dependencies")
    private boolean noDependencies;

    void set(List<String> names, boolean withDependencies) {
        services = List.copyOf(names);
        noDependencies = !withDependencies;
    }

    boolean isPartial() {
        return !services.isEmpty();
    }

    /** The requested services, by their short names in the stack. */
    List<String> names() {
        return services.stream().map(name -> name.replace('.', '-')).toList();
    }

    /** Fails unless every requested service is among the {@code defined} short names. */
    void check(Set<String> defined) throws CommandException {
        if (noDependencies && !isPartial()) {
            throw CommandException.error("--no-deps can only be used with --service");
        }
        for (String name : names()) {
            if (!defined.contains(name)) {
                throw CommandException.error("no such service in the compose files: " + name
                        + Suggestion.nearest(name, List.copyOf(defined))
                                .map(nearest -> " (did you mean " + nearest + "?)")
                                .orElse(""));
            }
        }
    }

    /** Returns the stack with only the selected services and the objects that they use. */
    StackSpec apply(StackSpec stack) {
        if (!isPartial()) {
            return stack;
        }
        List<ServiceSpec> selected = select(stack);
        var networks = new HashSet<String>();
        var secrets = new HashSet<String>();
        var configs = new HashSet<String>();
        for (ServiceSpec service : selected) {
            service.networks().forEach(attachment -> networks.add(attachment.network()));
            service.container().secrets().forEach(file -> secrets.add(file.name()));
            service.container().configs().forEach(file -> configs.add(file.name()));
        }
        return new StackSpec(
                stack.name(),
                selected,
                stack.networks().stream()
                        .filter(network -> networks.contains(network.name()))
                        .toList(),
                stack.secrets().stream()
                        .filter(secret -> secrets.contains(secret.name()))
                        .toList(),
                stack.configs().stream()
                        .filter(config -> configs.contains(config.name()))
                        .toList(),
                stack.externalNetworks(),
                stack.externalSecrets(),
                stack.externalConfigs());
    }

    private List<ServiceSpec> select(StackSpec stack) {
        var unselected = new HashMap<String, ServiceSpec>();
        stack.services().forEach(service -> unselected.put(service.name(), service));
        var queue = new ArrayDeque<>(names());
        while (!queue.isEmpty()) {
            ServiceSpec service = unselected.remove(stack.name() + "_" + queue.remove());
            if (service != null && !noDependencies) {
                service.dependencies()
                        .ifPresent(
                                dependencies -> queue.addAll(dependencies.on().keySet()));
            }
        }
        return stack.services().stream()
                .filter(service -> !unselected.containsKey(service.name()))
                .toList();
    }

    /** Returns the message for the stack's history, which must not suggest that the whole file was deployed. */
    String describe(String message) {
        if (!isPartial()) {
            return message;
        }
        String scope = "only " + String.join(", ", names());
        return message.isEmpty() ? scope : message + " (" + scope + ")";
    }
}
