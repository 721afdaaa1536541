package io.stackctl.node.agent.task;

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
    private static final Logger LOG = LoggerFactory.getLogger(ManualStop.class);

    private final Path record;
    private String caller = UNKNOWN_CALLER;
    private Deadline announced = Deadline.expired();
    private Optional<Deadline> eventDue = Optional.empty();
    private boolean reportedByEngine;

    ManualStop(Path record) {
        this.record = record;
    }

    /** Called before a request to stop or restart the container is passed on to the engine. */
    public synchronized void announce(String client) {
        caller = client;
        announced = Deadline.after(ANNOUNCEMENT_TIME);
    }

    public synchronized void onStopped() {
        reportedByEngine = true;
    }

    public synchronized void onStarted() {
        reportedByEngine = false;
        caller = UNKNOWN_CALLER;
        announced = Deadline.expired();
        eventDue = Optional.empty();
        forget();
    }

    /** For an exited container: who has stopped it, if anybody. */
    synchronized Optional<String> stoppedBy() {
        boolean stopped = reportedByEngine || !announced.hasExpired();
        try {
            if (Files.exists(record)) {
                return Optional.of(Files.readString(record));
            }
            if (stopped) {
                Files.writeString(record, caller);
            }
        } catch (IOException failure) {
            LOG.warn(
                    "cannot use {}, so a restart of the daemon replaces the stopped task: {}",
                    record,
                    failure.toString());
        }
        return Optional.of(caller).filter(_ -> stopped);
    }

    /** For a container that exited after a signal: whether the engine may still report that as a stop. */
    synchronized boolean awaitsEvent() {
        eventDue = eventDue.or(() -> Optional.of(Deadline.after(EVENT_DELAY)));
        return !eventDue.orElseThrow().hasExpired();
    }

    synchronized void forget() {
        try {
            Files.deleteIfExists(record);
        } catch (IOException failure) {
            LOG.warn("cannot delete {}: {}", record, failure.toString());
        }
    }
}
