package io.stackctl.node.agent.task;

import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime.EventStream;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.Limits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the engine's event stream. Each time the stream is reopened, all tasks are checked, which catches events
 * missed while it was down.
 */
public final class EngineWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EngineWatch.class);

    private final TaskRunnerContext context;
    private final Listener listener;
    /** The engine events that mean that a container has joined or left its networks. */
    private static final Set<String> ATTACHMENT_EVENTS = Set.of("start", "die");

    private final Thread thread;
    private volatile Runnable onChange = () -> {};
    private volatile Optional<EventStream> stream = Optional.empty();
    private volatile boolean connected;

    /** Receives what the engine reports, on the watch's thread. */
    public interface Listener {
        void taskChanged(String task);

        boolean belongsToTask(String container);

        /** The container with this ID, which may or may not belong to a task, left a network. */
        void disconnected(String container);

        /** The container with this ID, which may or may not belong to a task, was told to terminate. */
        void terminating(String container);

        void started(String task);

        /** An image name may now refer to another image. */
        void imagesChanged();

        /** A network that the node needs may have been removed. */
        void networksChanged();

        /** Events may have been missed. */
        void anythingChanged();
    }

    /** Creates a watch without starting it. */
    public EngineWatch(TaskRunnerContext context, Listener listener) {
        this.context = context;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("engine-watch").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    public void onChange(Runnable callback) {
        onChange = callback;
    }

    /** Whether the event stream is connected. */
    public boolean connected() {
        return connected;
    }

    private void run() {
        var backoff = context.retry().backoff();
        boolean reconnecting = false;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                try (var events = context.runtime().events()) {
                    stream = Optional.of(events);
                    backoff.reset();
                    connected = true;
                    context.networks().invalidate();
                    if (reconnecting) {
                        listener.networksChanged();
                    }
                    listener.imagesChanged();
                    listener.anythingChanged();
                    onChange.run();
                    listen(events);
                } catch (RuntimeFailure failure) {
                    if (connected && !Thread.currentThread().isInterrupted()) {
                        LOG.warn("{}; containers keep running, and task changes wait for the engine", failure.text());
                    }
                    // Runners of running tasks do not poll the engine, so they must be woken to notice the outage.
                    listener.anythingChanged();
                }
                reconnecting = true;
                if (connected) {
                    connected = false;
                    onChange.run();
                }
                TimeUnit.NANOSECONDS.sleep(backoff.next().toNanos());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private void listen(EventStream events) throws RuntimeFailure {
        while (true) {
            var event = events.next();
            if (event.isEmpty()) {
                return;
            }
            dispatch(event.get());
        }
    }

    private void dispatch(EngineEvent event) {
        switch (event) {
            case EngineEvent.Terminating(var container) -> listener.terminating(container);
            case EngineEvent.OfImage _ -> listener.imagesChanged();
            case EngineEvent.Disconnected(var container) -> {
                listener.disconnected(container);
                if (!listener.belongsToTask(container)) {
                    onChange.run();
                }
            }
            case EngineEvent.NetworkRemoved(var name) -> {
                if (context.networks().recordRemoval(name)) {
                    listener.networksChanged();
                }
            }
            case EngineEvent.OfContainer(var task, var action) -> {
                if (!task.isEmpty()) {
                    if (action.equals("start")) {
                        listener.started(task);
                    }
                    listener.taskChanged(task);
                } else if (ATTACHMENT_EVENTS.contains(action)) {
                    // A standalone container may have joined or left a network of the cluster.
                    onChange.run();
                }
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        stream.ifPresent(EventStream::close);
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
    }
}
