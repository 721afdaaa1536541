package io.stackctl.node.agent.condition;

import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.io.Strings;
import io.stackctl.wire.ConditionReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the node's checks periodically and keeps their debounced results. Thread-safe. */
public final class ConditionMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConditionMonitor.class);

    private final Supplier<Duration> uptime;
    private final Runnable onChange;
    private final Map<Kind, Verdict> verdicts = new EnumMap<>(Kind.class);
    private final List<Thread> threads = new ArrayList<>();

    /**
     * @param uptime a monotonic clock
     * @param onChange runs after the {@link #report} has changed
     */
    public ConditionMonitor(Supplier<Duration> uptime, Runnable onChange) {
        this.uptime = uptime;
        this.onChange = onChange;
    }

    /** Adds the check for a kind of node condition. Call it before {@link #start}. */
    public void watch(Kind kind, ConditionCheck check) {
        watch(kind, ConditionLimits.CHECK_INTERVAL, check);
    }

    /** Like {@link #watch(Kind, ConditionCheck)}, with the pause between two runs of the check. */
    public synchronized void watch(Kind kind, Duration interval, ConditionCheck check) {
        var verdict = new Verdict();
        if (verdicts.putIfAbsent(kind, verdict) != null) {
            throw new IllegalStateException("there already is a check for " + kind);
        }
        threads.add(Thread.ofVirtual()
                .name("condition-" + kind.label())
                .unstarted(() -> checkLoop(kind, interval, check, verdict)));
    }

    public synchronized void start() {
        threads.forEach(Thread::start);
    }

    /** Whether this node has the condition, whether or not a manager knows yet. */
    public synchronized boolean has(Kind kind) {
        var verdict = verdicts.get(kind);
        return verdict != null && verdict.problem().isPresent();
    }

    public synchronized ConditionReport report() {
        var problems = new EnumMap<Kind, Advice>(Kind.class);
        var undecided = EnumSet.noneOf(Kind.class);
        verdicts.forEach((kind, verdict) -> {
            verdict.problem().ifPresent(text -> problems.put(kind, text));
            if (!verdict.hasResult()) {
                undecided.add(kind);
            }
        });
        return new ConditionReport(problems, undecided);
    }

    private void checkLoop(Kind kind, Duration interval, ConditionCheck check, Verdict verdict) {
        boolean bugLogged = false;
        try {
            while (true) {
                // The pause comes first, so that checks do not compete with the daemon's startup.
                Thread.sleep(interval);
                try {
                    if (observe(kind, verdict, check.problem().map(ConditionMonitor::shorten))) {
                        onChange.run();
                    }
                } catch (IOException failure) {
                    LOG.debug("cannot check the node condition {}: {}", kind.label(), failure.getMessage());
                    recordInconclusive(verdict);
                } catch (RuntimeException bug) {
                    // A bug in a diagnostic must not stop the daemon.
                    if (!bugLogged) {
                        LOG.error("internal error in the check of the node condition {}", kind.label(), bug);
                    }
                    bugLogged = true;
                    recordInconclusive(verdict);
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private synchronized void recordInconclusive(Verdict verdict) {
        verdict.recordInconclusive();
    }

    private boolean observe(Kind kind, Verdict verdict, Optional<Advice> problem) {
        boolean hadProblem;
        synchronized (this) {
            hadProblem = verdict.problem().isPresent();
            if (!verdict.observe(problem, uptime.get())) {
                return false;
            }
        }
        if (problem.isPresent()) {
            LOG.warn("node condition {}: {}", kind.label(), problem.get().text());
        } else if (hadProblem) {
            LOG.info("node condition {} has ended", kind.label());
        }
        return true;
    }

    private static Advice shorten(Advice advice) {
        var line = new Advice(oneLine(advice.problem()), advice.remedy().map(ConditionMonitor::oneLine));
        return line.truncatedTo(Strings.truncate(line.text(), NodeCondition.MAX_MESSAGE_LENGTH));
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    @Override
    public synchronized void close() {
        threads.forEach(Thread::interrupt);
    }
}
