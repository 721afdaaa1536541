package io.stackctl.plan.rules;

import io.stackctl.release.RunTemplates;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the settings of a service that can never work. The messages follow Docker's where it has the same rule. */
public final class SpecRules {
    private SpecRules() {}

    /** Omits the problems that {@code current} already has, so that an existing service can still be scaled or repaired. */
    public static List<SpecProblem> check(ServiceSpec requested, Optional<ServiceSpec> current) {
        var existing = new TreeSet<String>();
        current.ifPresent(spec -> problems(spec).forEach(problem -> existing.add(problem.message())));
        var problems = startsTasks(requested) ? problems(requested) : serviceProblems(requested);
        return problems.stream()
                .filter(problem -> !existing.contains(problem.message()))
                .toList();
    }

    /** Templates and mounts fail only when a task starts, so they are no reason to refuse a service that starts none. */
    public static boolean startsTasks(ServiceSpec spec) {
        return !RunTemplates.hasNoReplicas(spec) || RunTemplates.isTemplate(spec);
    }

    private static List<SpecProblem> problems(ServiceSpec spec) {
        var problems = new ArrayList<>(serviceProblems(spec));
        problems.addAll(TemplateRules.check(spec));
        problems.addAll(MountPathRules.check(spec));
        return problems;
    }

    private static List<SpecProblem> serviceProblems(ServiceSpec spec) {
        var problems = new ArrayList<>(ports(spec));
        problems.addAll(targets("secret", spec.container().secrets()));
        problems.addAll(targets("config", spec.container().configs()));
        if (spec.schedule().isPresent() && !(spec.mode() instanceof Mode.ReplicatedJob)) {
            problems.add(new SpecProblem(
                    List.of("x-schedule"), "a scheduled service must be a job", "use the mode replicated-job"));
        }
        // StandbyConflicts reports the lease of a standby, which has another remedy.
        if (spec.timings().lease().isPresent() && startsFirst(spec) && !StandbyPolicy.isDeclaredIn(spec.labels())) {
            problems.add(new SpecProblem(
                    List.of("x-lease"),
                    "the service has a lease (x-lease), so its order must be stop-first: start-first would run two tasks of a slot at the same time",
                    "change the order of updates and rollbacks, or remove the lease"));
        }
        return problems;
    }

    private static boolean startsFirst(ServiceSpec spec) {
        return spec.update().order() == Rollout.Order.START_FIRST
                || spec.rollback().order() == Rollout.Order.START_FIRST;
    }

    private static String duplicatePortRemedy(ServiceSpec spec, PortSpec port) {
        boolean onSeveralAddresses = spec.ports().stream()
                .anyMatch(other -> other.published().equals(port.published())
                        && !other.hostAddress().equals(port.hostAddress()));
        return onSeveralAddresses
                ? "a service can publish a port on one address or on all; give each address a different published port"
                : "remove one with --publish-rm";
    }

    private static List<SpecProblem> ports(ServiceSpec spec) {
        var problems = new ArrayList<SpecProblem>();
        var published = new TreeSet<String>();
        for (var port : spec.ports()) {
            var name = port.published()
                    .map(number -> number + "/" + port.protocol().text());
            if (name.isPresent() && !published.add(name.get())) {
                problems.add(new SpecProblem(
                        List.of("ports"),
                        "duplicate published ports provided: " + name.get(),
                        duplicatePortRemedy(spec, port)));
            }
            if (port.mode() == PortSpec.PublishMode.INGRESS && spec.endpointMode() == EndpointMode.DNSRR) {
                problems.add(new SpecProblem(
                        List.of("ports"),
                        "port published with ingress mode can't be used with dnsrr mode",
                        "add mode=host to the port, or use --endpoint-mode vip"));
            }
        }
        return problems;
    }

    private static List<SpecProblem> targets(String kind, List<FileReference> files) {
        var problems = new ArrayList<SpecProblem>();
        var targets = new TreeMap<String, String>();
        for (var file : files) {
            var other = targets.put(file.target(), file.name());
            if (other != null) {
                problems.add(new SpecProblem(
                        List.of(kind + "s"),
                        "%s references '%s' and '%s' have a conflicting target: '%s'"
                                .formatted(kind, other, file.name(), file.target()),
                        "give each its own target"));
            }
        }
        return problems;
    }
}
