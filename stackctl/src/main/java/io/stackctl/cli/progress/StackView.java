package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.progress.ServiceView.Mark;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A snapshot of all services of a stack, as plain values that printers render. */
public record StackView(String name, String revisions, List<ServiceView> services) {
    private static final String GAP = "   ";

    public StackView {
        services = List.copyOf(services);
    }

    /** Builds the view as a pure function of the status and the expectation. */
    public static StackView of(StackStatus status, Expectation expected) {
        var services = status.services().stream()
                .sorted(NaturalOrder.by(ServiceState::shortName))
                .map(service -> ServiceViews.of(status, service, expected.steps()))
                .toList();
        return new StackView(status.name(), revisions(expected), services);
    }

    private static String revisions(Expectation expected) {
        long number = expected.stackRevision();
        if (number == 0) {
            return "";
        }
        return "revision " + (expected.changed() && number > 1 ? (number - 1) + " -> " : "") + number;
    }

    /**
     * Lists the services that are not done and what each is missing: {@code worker 2/4, task 3 on node-b: starting; api
     * 0/3, ...}.
     */
    public String waitingFor() {
        return String.join(
                "; ",
                services.stream()
                        .filter(service -> service.mark() != Mark.DONE && service.mark() != Mark.UNCHANGED)
                        .map(ServiceView::waitingFor)
                        .toList());
    }

    /** Renders the view as a header followed by one line per service. */
    public List<String> lines(Optional<Duration> timeLeft) {
        return render(timeLeft, ServiceView::detail);
    }

    /** Renders the frame that stays on the screen. */
    List<String> finalLines() {
        return render(Optional.empty(), ServiceView::finalDetail);
    }

    private List<String> render(Optional<Duration> timeLeft, Function<ServiceView, String> detailOf) {
        int nameWidth = services.stream()
                .mapToInt(service -> service.name().length())
                .max()
                .orElse(0);
        int stateWidth = services.stream()
                .mapToInt(service -> service.summary().length())
                .max()
                .orElse(0);
        var lines = new ArrayList<String>();
        // Without a revision before it, "timeout 10m" would read like an error.
        var timeoutLabel = revisions.isEmpty() ? "waiting up to " : "timeout ";
        lines.add((name
                + (revisions.isEmpty() ? "" : "  " + revisions)
                + timeLeft.map(left -> GAP + timeoutLabel + Durations.brief(left))
                        .orElse("")));
        for (ServiceView service : services) {
            // The cause of a failure is printed below the view, where it is not truncated.
            var detail = service.mark() == Mark.FAILED ? "" : detailOf.apply(service);
            String line = " " + service.mark().symbol() + " " + padded(service.name(), nameWidth) + "  "
                    + padded(service.summary(), stateWidth) + GAP + detail;
            lines.add(line.stripTrailing());
        }
        return lines;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
