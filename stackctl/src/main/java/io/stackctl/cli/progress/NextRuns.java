package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.report.ServiceState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Describes when scheduled services run next. */
public final class NextRuns {
    private NextRuns() {}

    /**
     * Returns a line for each scheduled service, such as {@code demo_backup: next run in 3h (2030-01-01T03:00:00Z)}.
     */
    public static List<String> notes(List<ServiceState> services, Instant now) {
        return services.stream()
                .flatMap(service -> service
                        .service()
                        .due()
                        .map(due -> service.name() + ": next run in " + Durations.brief(Duration.between(now, due.at()))
                                + " (" + due.at() + ")")
                        .stream())
                .toList();
    }
}
