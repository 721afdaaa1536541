package io.stackctl.node.agent.task;

import io.stackctl.node.docker.LastRun;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes {@code docker stop} of a project's container. Its task then keeps the slot, so that nothing replaces it before
 * {@code docker start}. Thread-safe.
 */
public final class ManualStop {
    /** The engine reports a stop only after the exit. */
    static final Duration EVENT_DELAY = Duration.ofSeconds(2);

    /** An announced stop that the engine never performed must not explain a later crash. */
    private static final Duration ANNOUNCEMENT_TIME = Duration.ofMinutes(1);

    private static final String UNKNOWN_CALLER = "a client of the engine";
    private static final String BY_AGENT = "agent\n";
    private static final String TO_REJOIN = "rejoin\n";
    private static final Logger LOG = LoggerFactory.getLogger(ManualStop.class);

    private final Path record;
    private String caller = UNKNOWN_CALLER;
    private Deadline announced = Deadline.expired();
    private Optional<Deadline> eventDue = Optional.empty();

    ManualStop(Path record) {
        this.record = record;
    }

    /** Called before a request to stop or restart the container is passed on to the engine. */
    public synchronized void announce(String client) {
        caller = client;
        announced = Deadline.after(ANNOUNCEMENT_TIME);
    }

    public synchronized void onStarted() {
        announced = Deadline.expired();
        forget();
    }

    /** The engine's records do not tell the agent's stop from a client's, and the daemon may restart before it reports the exit. */
    synchronized void recordStopByAgent() {
        write(BY_AGENT);
    }

    /** Records that the agent has to start the container again, even if the daemon restarts first. */
    synchronized void recordStopToRejoin() {
        write(TO_REJOIN);
    }

    synchronized boolean wasStoppedToRejoin() {
        return read().filter(TO_REJOIN::equals).isPresent();
    }

    /** For an exited container: who has stopped it, if anybody. */
    synchronized Optional<String> stoppedBy(LastRun run) {
        Optional<String> recorded = read();
        if (recorded.filter(BY_AGENT::equals).isPresent()) {
            return Optional.empty();
        }
        Optional<String> known = recorded.flatMap(text -> callerIn(text, run));
        if (known.isPresent() || (run.ending() != LastRun.Ending.STOPPED && announced.hasExpired())) {
            return known;
        }
        String stopper = announced.hasExpired() ? UNKNOWN_CALLER : caller;
        if (write(run.id() + "\n" + stopper)) {
            // The announcement must not also explain the end of a later run, whose start may be missed.
            announced = Deadline.expired();
        }
        return Optional.of(stopper);
    }

    /** A record has the run's ID and then the caller. Version 1.3.0 wrote only the caller. */
    private static Optional<String> callerIn(String text, LastRun run) {
        int end = text.indexOf('\n');
        return end < 0 || text.substring(0, end).equals(run.id())
                ? Optional.of(text.substring(end + 1))
                : Optional.empty();
    }

    private Optional<String> read() {
        try {
            return Files.exists(record)
                    ? Optional.of(Files.readString(record)).filter(text -> !text.isEmpty())
                    : Optional.empty();
        } catch (IOException failure) {
            LOG.warn("cannot read {}: {}", record, failure.toString());
            return Optional.empty();
        }
    }

    private boolean write(String text) {
        try {
            Files.createDirectories(record.resolveSibling(""));
            Files.writeString(record, text);
            return true;
        } catch (IOException failure) {
            LOG.warn("cannot record who stopped a container in {}: {}", record, failure.toString());
            return false;
        }
    }

    /** For a container that exited after a signal: whether the engine may still report that as a stop. */
    synchronized boolean awaitsEvent() {
        eventDue = eventDue.or(() -> Optional.of(Deadline.after(EVENT_DELAY)));
        return !eventDue.orElseThrow().hasExpired();
    }

    synchronized void forget() {
        eventDue = Optional.empty();
        try {
            Files.deleteIfExists(record);
        } catch (IOException failure) {
            LOG.warn("cannot delete {}: {}", record, failure.toString());
        }
    }
}
