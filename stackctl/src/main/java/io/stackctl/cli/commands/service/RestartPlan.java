package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The services that a restart has yet to replace, and their order. */
final class RestartPlan {
    private final CommandContext context;
    private final ClusterClient client;
    private final SortedMap<String, ServiceState> all = new TreeMap<>();
    private final Set<String> remaining = new TreeSet<>();
    private final Map<String, Set<String>> inactiveByStack = new HashMap<>();

    RestartPlan(CommandContext context, ClusterClient client) throws ClusterException, InterruptedException {
        this.context = context;
        this.client = client;
        client.services(Optional.empty(), List.of()).services().forEach(service -> all.put(service.name(), service));
    }

    /** Adds a stack or a service. */
    void add(String name) throws CommandException, ClusterException, InterruptedException {
        if (servicesOf(name).isEmpty()) {
            add(ServiceNames.find(client, name));
            return;
        }
        ServiceState namesake = all.get(name);
        if (namesake != null) {
            throw CommandException.error(name
                    + " is the name of both a stack and a service: name the stack's services, or refer to the service by its ID, "
                    + namesake.service().id().value());
        }
        addStack(name);
    }

    private void add(ServiceState service) throws CommandException {
        requireRestartable(context, service);
        remaining.add(service.name());
    }

    void addStack(String stack) throws CommandException {
        var services = servicesOf(stack).stream().filter(this::restartsUnnamed).toList();
        if (services.isEmpty()) {
            throw CommandException.error(
                    "nothing to restart: stack " + stack + " has only jobs and services of inactive profiles");
        }
        for (ServiceState service : services) {
            add(service);
        }
    }

    private List<ServiceState> servicesOf(String stack) {
        return all.values().stream()
                .filter(service -> service.stackName().equals(Optional.of(stack)))
                .toList();
    }

    /** Adds the services that declare {@code restart: true} for one that restarts, directly or indirectly. */
    void addDependents() throws CommandException {
        int before;
        do {
            before = remaining.size();
            for (ServiceState service : all.values()) {
                if (!Collections.disjoint(ProjectLifecycle.restartTriggers(service.spec()), remaining)
                        && restartsUnnamed(service)) {
                    add(service);
                }
            }
        } while (remaining.size() > before);
    }

    /** Running a job, a one-off command or a profile's tool again can change data, so the user must ask for that. */
    private boolean restartsUnnamed(ServiceState service) {
        if (service.spec().mode().job()
                || RunOnce.source(service.spec()).isPresent()
                || RunTemplates.isTemplate(service.spec())) {
            return false;
        }
        Set<String> inactive = inactiveByStack.computeIfAbsent(
                service.stackName().orElse(""), stack -> LocalProject.inactiveServices(context, stack));
        return !inactive.contains(service.shortName());
    }

    static void requireRestartable(CommandContext context, ServiceState state) throws CommandException {
        RunTemplate.requireRealService(context, state);
        Optional<String> refusal = RestartRefusal.of(state);
        if (refusal.isPresent()) {
            throw CommandException.error(refusal.get());
        }
    }

    List<ServiceState> remainingServices() {
        return all.values().stream()
                .filter(service -> remaining.contains(service.name()))
                .toList();
    }

    List<String> remaining() {
        return List.copyOf(remaining);
    }

    /** Removes and returns the services that wait for no other. Dependencies in a cycle are ignored. */
    List<String> takeNext() {
        List<String> next = remaining.stream().filter(this::isReady).toList();
        next.forEach(remaining::remove);
        return next;
    }

    private boolean isReady(String name) {
        return withDependencies(name).stream()
                .filter(remaining::contains)
                .allMatch(other -> withDependencies(other).contains(name));
    }

    /** The service, and its direct and indirect dependencies. */
    private Set<String> withDependencies(String name) {
        var reached = new HashSet<String>();
        var queue = new ArrayDeque<>(List.of(name));
        while (!queue.isEmpty()) {
            ServiceState service = all.get(queue.remove());
            if (service != null && reached.add(service.name())) {
                queue.addAll(service.dependencyNames());
            }
        }
        return reached;
    }
}
