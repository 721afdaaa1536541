package io.stackctl.node.agent.stream;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.retry.ResendQueue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's end of {@code stackctl run}. It outlives the client's connection, so that a change of leader neither interrupts a
 * migration nor loses a byte. Thread-safe.
 */
public final class RunStream {
    private static final Logger LOG = LoggerFactory.getLogger(RunStream.class);

    private final Duration reconnectTimeout;
    private final Runnable onConnect;
    private final ResendQueue<ExecOutput> outputs = new ResendQueue<>();

    /** Holds all that the client may send unacknowledged, so that signals and acknowledgments never wait behind input. */
    private final BlockingQueue<ExecInput> inputs = new ArrayBlockingQueue<>(ResendQueue.CAPACITY + 1);

    private Optional<Thread> sender = Optional.empty();
    private long connections;
    private long inputsReceived;
    private boolean inputIncomplete;
    private boolean inputBegun;
    private volatile boolean endOfInputWritten;
    private Optional<ContainerCommand.Size> terminal = Optional.empty();
    private Optional<Container> running = Optional.empty();

    /** Whether the container has started with this stream attached, or never will. */
    private boolean decided;

    /** The running container. */
    public interface Container {
        void signal(String name) throws RuntimeFailure;

        void stop() throws RuntimeFailure;
    }

    public RunStream(Duration reconnectTimeout, Runnable onConnect) {
        this.reconnectTimeout = reconnectTimeout;
        this.onConnect = onConnect;
    }

    public synchronized boolean hasClient() {
        return sender.isPresent();
    }

    /** Begins to relay. {@code command} was attached before the container started. */
    public synchronized void begin(ContainerCommand command, Container container) {
        decided = true;
        running = Optional.of(container);
        var size = terminal;
        Thread.ofVirtual().name("run-output").start(() -> relay(command, size));
    }

    /** Tells the client that there will be no output. Does nothing after {@link #begin}. */
    public synchronized void refuse(String reason) {
        if (!decided) {
            decided = true;
            outputs.addUrgent(CommandMessages.refusal(reason));
        }
    }

    /** Call before the daemon disconnects from the engine. That closes stdin, so a part of the input would look like all of it. */
    public void killIfInputIsPartial() {
        synchronized (this) {
            if (!inputBegun || endOfInputWritten || terminal.isPresent()) {
                return;
            }
        }
        signal("KILL");
    }

    /** Serves one connection. The calling thread is interrupted when the connection ends or a newer one replaces it. */
    public void serve(ExecStart start, CommandStream client) throws RuntimeFailure, LinkBroken, InterruptedException {
        long connection = connect(start);
        try {
            onConnect.run();
            Thread sending = Thread.currentThread();
            Thread.ofVirtual().name("run-receive").start(() -> receive(client, sending));
            long sent = start.getRun().getOutputReceived();
            boolean open = client.send(ExecOutput.getDefaultInstance());
            while (open) {
                var next = outputs.awaitAfter(sent++);
                open = next.isPresent()
                        && next.get().number() == sent
                        && client.send(next.get().message());
            }
        } finally {
            disconnect(connection);
        }
    }

    private synchronized long connect(ExecStart start) throws RuntimeFailure {
        if (!outputs.acknowledge(start.getRun().getOutputReceived())) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "the node's daemon has restarted, or has stopped waiting for this client");
        }
        sender.ifPresent(Thread::interrupt);
        sender = Optional.of(Thread.currentThread());
        if (start.hasSize()) {
            terminal = Optional.of(CommandMessages.size(start.getSize()));
        }
        return ++connections;
    }

    private synchronized void disconnect(long connection) {
        if (connection == connections) {
            sender = Optional.empty();
            Thread.ofVirtual().name("run-reconnect").start(() -> awaitReconnection(connection));
        }
    }

    private void awaitReconnection(long connection) {
        try {
            Thread.sleep(reconnectTimeout);
            Optional<Container> toStop = abandon(connection);
            if (toStop.isPresent()) {
                toStop.get().stop();
            }
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot stop a one-off task whose client is gone: {}", failure.text());
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    /**
     * Lets the command finish without a client. Returns the container if it must be stopped instead: a shell would wait
     * forever, and closing stdin would make a part of the input look like all of it.
     */
    private synchronized Optional<Container> abandon(long connection) {
        if (connection != connections) {
            return Optional.empty();
        }
        outputs.close();
        if (terminal.isPresent() || inputIncomplete) {
            return running;
        }
        inputs.add(ExecInput.newBuilder()
                .setEnd(ExecEndOfInput.getDefaultInstance())
                .build());
        return Optional.empty();
    }

    private void receive(CommandStream client, Thread sending) {
        try {
            for (var input = client.receive(); input.isPresent(); input = client.receive()) {
                ExecInput message = input.get();
                if (message.hasOutputReceived()) {
                    outputs.acknowledge(message.getOutputReceived());
                } else if (enqueue(message) && message.hasSignal()) {
                    signal(message.getSignal());
                }
            }
        } catch (LinkBroken | InterruptedException _) {
            // The client may reconnect.
        } finally {
            sending.interrupt();
        }
    }

    /** Returns false for a message that an earlier connection has delivered. */
    private synchronized boolean enqueue(ExecInput input) throws LinkBroken {
        if (input.getSequence() <= inputsReceived) {
            return false;
        }
        if (input.getSequence() != inputsReceived + 1
                || input.getSerializedSize() > Limits.MAX_INPUT_BYTES
                || inputs.size() >= ResendQueue.CAPACITY) {
            throw new LinkBroken("the client's input is out of order or exceeds the limits");
        }
        inputs.add(input);
        inputsReceived++;
        inputBegun |= input.hasInput();
        if (input.hasInput() || input.hasEnd()) {
            inputIncomplete = input.hasInput();
        }
        return true;
    }

    private void signal(String name) {
        Optional<Container> container;
        synchronized (this) {
            container = running;
        }
        try {
            if (container.isPresent()) {
                container.get().signal(name);
            }
        } catch (RuntimeFailure failure) {
            LOG.info("cannot signal a one-off task: {}", failure.text());
        }
    }

    private void relay(ContainerCommand command, Optional<ContainerCommand.Size> size) {
        Thread writer = Thread.ofVirtual().name("run-input").unstarted(() -> writeInput(command));
        try (command) {
            outputs.add(ExecOutput.newBuilder().setInputConsumed(0).build());
            writer.start();
            if (size.isPresent()) {
                command.resize(size.get());
            }
            for (var output = command.next(); output.isPresent(); output = command.next()) {
                outputs.add(CommandMessages.output(output.get()));
            }
            outputs.addUrgent(
                    ExecOutput.newBuilder().setExitCode(command.exitCode()).build());
            synchronized (this) {
                running = Optional.empty();
            }
        } catch (RuntimeFailure failure) {
            outputs.addUrgent(CommandMessages.refusal(failure.text()));
        } catch (InterruptedException _) {
            // The daemon is stopping.
        } finally {
            writer.interrupt();
            inputs.clear();
        }
    }

    private void writeInput(ContainerCommand command) {
        try {
            while (true) {
                ExecInput input = inputs.take();
                CommandMessages.apply(input, command);
                if (input.hasEnd()) {
                    endOfInputWritten = true;
                }
                if (input.getSequence() % ResendQueue.ACKNOWLEDGMENT_INTERVAL == 0) {
                    outputs.add(ExecOutput.newBuilder()
                            .setInputConsumed(input.getSequence())
                            .build());
                }
            }
        } catch (RuntimeFailure failure) {
            outputs.addUrgent(CommandMessages.refusal(failure.text()));
        } catch (InterruptedException _) {
            // The command has ended.
        }
    }
}
