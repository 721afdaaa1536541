package io.stackctl.cli.progress;

import io.stackctl.cli.ci.JUnitReport;
import io.stackctl.cli.progress.ServiceView.Mark;
import io.stackctl.report.WaitAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Wraps another printer and writes a JUnit report when the wait ends, whatever the outcome. */
final class ReportProgress implements ProgressPrinter {
    private final ProgressPrinter printer;
    private final String stack;
    private final List<String> services;
    private final Consumer<JUnitReport> target;
    private final long started = System.nanoTime();
    private final Map<String, List<String>> failures = new TreeMap<>();
    private Optional<StackView> last = Optional.empty();
    private boolean written;

    /**
     * {@code services} holds the service names from the compose files, so that the report lists them even if no status
     * ever arrives.
     */
    ReportProgress(ProgressPrinter printer, String stack, List<String> services, Consumer<JUnitReport> target) {
        this.printer = printer;
        this.stack = stack;
        this.services = services;
        this.target = target;
    }

    @Override
    public synchronized void show(
            StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        last = Optional.of(view);
        printer.show(view, events, now, timeLeft);
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {
        printer.tick(now, timeLeft);
    }

    @Override
    public synchronized void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        var lines = failures.computeIfAbsent(failure.service(), _ -> new ArrayList<>());
        lines.add(failure.text());
        lines.addAll(log);
        printer.showFailure(failure, log, now);
    }

    @Override
    public void showAdvice(WaitAdvice advice, Instant now) {
        printer.showAdvice(advice, now);
    }

    @Override
    public void showMessage(String text, Instant now) {
        printer.showMessage(text, now);
    }

    /** Writes the report only once, because the interrupt handler may also call this method, from another thread. */
    @Override
    public synchronized void onFinished(Optional<String> failure) {
        printer.onFinished(failure);
        if (!written) {
            written = true;
            target.accept(new JUnitReport(stack, Duration.ofNanos(System.nanoTime() - started), cases(failure)));
        }
    }

    private List<JUnitReport.Case> cases(Optional<String> failure) {
        var cases = new ArrayList<JUnitReport.Case>();
        var views = new TreeMap<String, ServiceView>();
        last.ifPresent(view -> view.services().forEach(service -> views.put(service.name(), service)));
        var names = new TreeSet<>(services);
        names.addAll(views.keySet());
        for (var name : names) {
            var problem = failure.flatMap(reason -> problem(Optional.ofNullable(views.get(name)), reason));
            cases.add(new JUnitReport.Case(
                    name, problem, problem.isEmpty() ? List.of() : failures.getOrDefault(name, List.of())));
        }
        boolean reported =
                cases.stream().anyMatch(testCase -> testCase.problem().isPresent());
        if (failure.isPresent() && !reported) {
            cases.add(new JUnitReport.Case("(deploy)", failure, List.of()));
        }
        return cases;
    }

    private Optional<String> problem(Optional<ServiceView> view, String reason) {
        if (view.isEmpty()) {
            return Optional.of(reason);
        }
        boolean converged = view.get().mark() == Mark.DONE || view.get().mark() == Mark.UNCHANGED;
        boolean failed = failures.containsKey(view.get().name());
        return converged && !failed
                ? Optional.empty()
                : Optional.of(view.get().state()
                        + (view.get().detail().isEmpty()
                                ? ""
                                : ": " + view.get().detail()));
    }

    @Override
    public Duration interval() {
        return printer.interval();
    }

    @Override
    public void end() {
        printer.end();
    }
}
