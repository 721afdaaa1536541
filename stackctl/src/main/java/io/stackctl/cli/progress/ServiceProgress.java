package io.stackctl.cli.progress;

import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Summarizes the progress of a single service in Docker's wording. */
public final class ServiceProgress {
    private ServiceProgress() {}

    public static StackView view(StackStatus status, Expectation expected) {
        var services = StackView.of(status, expected).services();
        return new StackView(overall(status, services), "", services);
    }

    /**
     * Returns the events, followed by a line such as {@code overall progress: 1 out of 3 tasks} whenever that line
     * changes.
     */
    public static List<ProgressEvent> events(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        var events = new ArrayList<ProgressEvent>();
        ProgressEvents.withoutCounts(before, after, expected)
                .forEach(event -> events.add(new ProgressEvent(
                        "", event.text(), event.plainText(), event.failedTask(), event.dependency())));
        var summary = view(after, expected).name();
        if (!before.map(status -> view(status, expected).name()).equals(Optional.of(summary))) {
            events.add(ProgressEvent.of("", summary));
        }
        return events;
    }

    private static String overall(StackStatus status, List<ServiceView> services) {
        if (services.isEmpty() || services.getFirst().desired() == 0) {
            return "overall progress: waiting for new tasks";
        }
        var view = services.getFirst();
        var counts = view.done() + " out of " + view.desired();
        var service = status.services().getFirst();
        if (service.spec().mode().job()) {
            return "job progress: " + counts + " complete";
        }
        return "overall progress: " + (service.service().progress().isRollingBack() ? "rolling back update: " : "")
                + counts + " tasks";
    }
}
