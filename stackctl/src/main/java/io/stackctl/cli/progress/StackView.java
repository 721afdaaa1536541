package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.cli.progress.ServiceView.Mark;
import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A snapshot of all services of a stack, as plain values that printers render. */
public record StackView(String name, String revisions, List<ServiceView> services) {
    private static final String GAP = "   ";
    private static final String INDENT = "     ";

    public StackView {
        services = List.copyOf(services);
    }

    /** Builds the view as a pure function of the status and the expectation. */
    public static StackView of(StackStatus status, Expectation expected) {
        var services = ServiceViews.of(status, expected);
        return new StackView(status.name(), revisions(expected), services);
    }

    /** The same view, with a name after the revision's number. */
    public StackView named(String release) {
        return new StackView(name, revisions + " (" + release + ")", services);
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
                        .filter(ServiceView::isAwaited)
                        .map(ServiceView::waitingFor)
                        .toList());
    }

    /** Renders the view as a header followed by one line per service. */
    public List<String> lines(Optional<Duration> timeLeft) {
        return lines(timeLeft, Integer.MAX_VALUE);
    }

    /** Continues a service below its line if that is longer than {@code width}, unless the view would get too tall. */
    List<String> lines(Optional<Duration> timeLeft, int width) {
        return render(timeLeft, ServiceView::note, width);
    }

    /** Renders the frame that stays on the screen. */
    List<String> finalLines(int width) {
        return render(Optional.empty(), ServiceView::lastingNote, width);
    }

    private List<String> render(Optional<Duration> timeLeft, Function<ServiceView, String> noteOf, int width) {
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
        int spareLines = Limits.MAX_WRAPPED_VIEW_LINES - 1 - services.size();
        for (ServiceView service : services) {
            String start = " " + service.shown().mark().symbol() + " " + padded(service.name(), nameWidth) + "  "
                    + padded(service.summary(), stateWidth);
            // The cause of a failure is printed below the view, where it is not truncated.
            List<String> parts = Stream.of(
                            service.change(), service.shown().mark() == Mark.FAILED ? "" : noteOf.apply(service))
                    .filter(part -> !part.isEmpty())
                    .toList();
            List<String> wrapped = layOut(start, parts, width);
            if (wrapped.size() - 1 <= spareLines) {
                spareLines -= wrapped.size() - 1;
                lines.addAll(wrapped);
            } else {
                lines.addAll(layOut(start, parts.reversed(), Integer.MAX_VALUE));
            }
        }
        return lines;
    }

    /** Appends each part to the last line if it fits there, and otherwise starts a new line with it. */
    private static List<String> layOut(String start, List<String> parts, int width) {
        var lines = new ArrayList<>(List.of(start));
        for (String part : parts) {
            if (lines.getLast().length() + GAP.length() + part.length() <= width) {
                lines.add(lines.removeLast() + GAP + part);
                continue;
            }
            int room = width - INDENT.length();
            int space = part.length() > room ? part.lastIndexOf(' ', room) : -1;
            if (space > 0) {
                lines.add(INDENT + part.substring(0, space));
            }
            lines.add(INDENT + part.substring(space + 1));
        }
        return lines.stream().map(String::stripTrailing).toList();
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
