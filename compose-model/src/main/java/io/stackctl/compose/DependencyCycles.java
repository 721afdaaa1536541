package io.stackctl.compose;

import io.stackctl.compose.model.Dependency;
import io.stackctl.compose.model.Service;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.SortedMap;

/*
 * Uses Gabow's path-based algorithm for strongly connected components, which runs in linear time. The stacks are
 * explicit because a file may chain thousands of services.
 */
/** Finds services that depend on each other, directly or transitively. */
final class DependencyCycles {
    private final SortedMap<String, Service> services;
    private final Map<String, Integer> order = new HashMap<>();
    private final Map<String, Integer> components = new HashMap<>();
    private final Deque<String> unassigned = new ArrayDeque<>();
    private final Deque<String> path = new ArrayDeque<>();
    private final Deque<Visit> visits = new ArrayDeque<>();

    private record Visit(String name, Iterator<Dependency> remaining) {}

    private DependencyCycles(SortedMap<String, Service> services) {
        this.services = services;
    }

    static DependencyCycles of(SortedMap<String, Service> services) {
        DependencyCycles cycles = new DependencyCycles(services);
        for (String name : services.keySet()) {
            if (!cycles.order.containsKey(name)) {
                cycles.enter(name);
                cycles.walk();
            }
        }
        return cycles;
    }

    /** Returns whether both services are in the same strongly connected component. */
    boolean inSameCycle(String dependent, String dependency) {
        Integer component = components.get(dependent);
        return component != null && component.equals(components.get(dependency));
    }

    private void walk() {
        while (!visits.isEmpty()) {
            Visit visit = visits.element();
            if (!visit.remaining().hasNext()) {
                visits.pop();
                leave(visit.name());
                continue;
            }
            String next = visit.remaining().next().service().value();
            if (services.containsKey(next) && !order.containsKey(next)) {
                enter(next);
            } else if (order.containsKey(next) && !components.containsKey(next)) {
                while (visitIndex(path.element()) > visitIndex(next)) {
                    path.pop();
                }
            }
        }
    }

    private void enter(String name) {
        order.put(name, order.size());
        unassigned.push(name);
        path.push(name);
        Service service = services.get(name);
        visits.push(new Visit(
                name,
                service == null
                        ? Collections.emptyIterator()
                        : service.dependsOn().iterator()));
    }

    private void leave(String name) {
        if (!path.element().equals(name)) {
            return;
        }
        path.pop();
        String member;
        do {
            member = unassigned.pop();
            components.put(member, visitIndex(name));
        } while (!member.equals(name));
    }

    private int visitIndex(String name) {
        return order.getOrDefault(name, -1);
    }
}
