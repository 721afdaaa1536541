package io.stackctl.report;

import io.stackctl.cluster.Progress;
import java.util.List;

/** Describes updates that are on hold at the user's request: after the first tasks of a canary, or paused manually. */
public final class HeldUpdates {
    private HeldUpdates() {}

    /** Returns a note for each held service, with the command that continues its update. Shown with task lists. */
    public static List<String> notes(List<ServiceState> services) {
        return services.stream()
                .filter(service -> isPausedByUser(service) && !service.service().stopped())
                .map(service -> service.name() + ": " + state(service) + ", " + reason(service) + "; "
                        + (isCanary(service)
                                ? "continue with: stackctl promote " + target(service)
                                : "continue with: stackctl service resume " + service.name()))
                .toList();
    }

    private static String target(ServiceState service) {
        return service.stackName().orElse(service.name());
    }

    /** Returns whether every paused service is a canary that is waiting for promotion. */
    public static boolean onlyCanaries(List<ServiceState> services) {
        return !paused(services).isEmpty()
                && paused(services).stream()
                        .allMatch(service -> isPausedByUser(service)
                                && isCanary(service)
                                && !service.service().stopped());
    }

    /**
     * Returns whether every paused service is only waiting for the user to continue it. A stopped service does not
     * count, because it cannot make progress.
     */
    public static boolean allPausedByUser(List<ServiceState> services) {
        return !paused(services).isEmpty()
                && paused(services).stream()
                        .allMatch(service ->
                                isPausedByUser(service) && !service.service().stopped());
    }

    /** Describes each paused service as its short name and the reason, separated by semicolons. */
    public static String describePaused(List<ServiceState> services) {
        return String.join(
                "; ",
                paused(services).stream()
                        .map(service -> service.shortName() + ": " + reason(service))
                        .toList());
    }

    public static boolean isCanary(ServiceState service) {
        return service.service().canary().isPresent();
    }

    public static boolean isPausedByUser(ServiceState service) {
        return service.service().progress() instanceof Progress.Paused paused && paused.userRequested();
    }

    public static String state(ServiceState service) {
        return isCanary(service) ? "canary" : "paused";
    }

    private static String reason(ServiceState service) {
        return service.service().progress() instanceof Progress.Paused paused
                ? TaskDescriptions.oneLine(paused.why())
                : "";
    }

    private static List<ServiceState> paused(List<ServiceState> services) {
        return services.stream()
                .filter(service -> service.service().progress() instanceof Progress.Paused)
                .toList();
    }
}
