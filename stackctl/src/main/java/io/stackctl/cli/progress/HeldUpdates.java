package io.stackctl.cli.progress;

import io.stackctl.cli.client.ServiceState;
import io.stackctl.cluster.Progress;
import java.util.List;

/** Updates that stand still because a user wanted it: after the first tasks of a canary, or paused by hand. */
public final class HeldUpdates {
    private HeldUpdates() {}

    /** What is said of each such service by who lists tasks, with what the user may do. */
    public static List<String> notes(List<ServiceState> services) {
        return services.stream()
                .filter(service -> asked(service) && !service.service().stopped())
                .map(service -> service.name() + ": " + state(service) + ", " + why(service) + "; "
                        + (isCanary(service)
                                ? "go on with: stackctl promote " + target(service)
                                : "go on with: stackctl service resume " + service.name()))
                .toList();
    }

    private static String target(ServiceState service) {
        return service.stackName().orElse(service.name());
    }

    /** Whether all that stands still does so because of canaries that serve. */
    static boolean onlyCanaries(List<ServiceState> services) {
        return !paused(services).isEmpty()
                && paused(services).stream()
                        .allMatch(service -> asked(service)
                                && isCanary(service)
                                && !service.service().stopped());
    }

    /** Whether somebody has only to say that it may go on; what was stopped gets no further by itself. */
    static boolean onlyAsked(List<ServiceState> services) {
        return !paused(services).isEmpty()
                && paused(services).stream()
                        .allMatch(
                                service -> asked(service) && !service.service().stopped());
    }

    /** {@code web: 1 of 4 tasks have the new version, as asked for}. */
    static String canaries(List<ServiceState> services) {
        return String.join(
                "; ",
                paused(services).stream()
                        .map(service -> service.shortName() + ": " + why(service))
                        .toList());
    }

    static boolean isCanary(ServiceState service) {
        return service.service().canary().isPresent();
    }

    static boolean asked(ServiceState service) {
        return service.service().progress() instanceof Progress.Paused paused && paused.asked();
    }

    static String state(ServiceState service) {
        return isCanary(service) ? "canary" : "paused";
    }

    private static String why(ServiceState service) {
        return service.service().progress() instanceof Progress.Paused paused ? Words.oneLine(paused.why()) : "";
    }

    private static List<ServiceState> paused(List<ServiceState> services) {
        return services.stream()
                .filter(service -> service.service().progress() instanceof Progress.Paused)
                .toList();
    }
}
