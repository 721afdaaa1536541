package io.stackctl.node.agent;

import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.stream.CommandMessages;
import io.stackctl.node.agent.stream.DrainedCommand;
import io.stackctl.node.agent.stream.RunStream;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecRequest;
import io.stackctl.wire.proto.ExecStart;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands in containers for clients of the managers. Each command has its own stream and two threads, with
 * backpressure in both directions. If the client disconnects, the command receives a hangup signal.
 */
final class TaskCommands {
    private static final Logger LOG = LoggerFactory.getLogger(TaskCommands.class);

    private final ManagerLink link;
    private final Worker worker;
    private final ContainerRuntime runtime;
    private final Processes processes;
    private final FairLimit commands = new FairLimit(AgentLimits.MAX_COMMANDS);
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    TaskCommands(ManagerLink link, Worker worker, ContainerRuntime runtime, Processes processes) {
        this.link = link;
        this.worker = worker;
        this.runtime = runtime;
        this.processes = processes;
    }

    /** Starts the command without blocking. */
    void start(ExecRequest request) {
        var thread = Thread.ofVirtual().name("command-" + request.getId()).unstarted(() -> run(request));
        running.put(request.getId(), thread);
        thread.start();
    }

    /** Interrupts all running commands. */
    void cancelAll() {
        running.values().forEach(Thread::interrupt);
    }

    private void run(ExecRequest request) {
        var permit = commands.tryAcquire(worker.stack(request.getStart().getTaskId()));
        try (var client = link.openCommand()) {
            if (client.send(
                    ExecOutput.newBuilder().setRequestId(request.getId()).build())) {
                serve(request.getStart(), permit.isPresent(), client);
            }
        } catch (LinkBroken broken) {
            LOG.info("cannot send the output of a command: {}", broken.getMessage());
        } catch (InterruptedException _) {
            // The agent is stopping.
        } finally {
            permit.ifPresent(FairLimit.Permit::close);
            running.remove(request.getId());
        }
    }

    private void serve(ExecStart start, boolean admitted, CommandStream client)
            throws LinkBroken, InterruptedException {
        ContainerCommand command;
        try {
            if (!admitted) {
                throw new RuntimeFailure(
                        Kind.REFUSED,
                        "this node is already running the maximum of " + AgentLimits.MAX_COMMANDS + " client commands");
            }
            if (start.hasRun()) {
                runStream(start).serve(start, client);
                return;
            }
            command = begin(start);
        } catch (RuntimeFailure failure) {
            if (client.send(CommandMessages.refusal(failure.text()))) {
                client.finish();
                while (client.receive().isPresent()) {
                    // The manager closes the stream after it has forwarded everything.
                }
            }
            return;
        }
        try (command) {
            relay(command, client);
        }
    }

    private ContainerCommand begin(ExecStart start) throws RuntimeFailure {
        if (start.hasWatch()) {
            return new UsageWatch(worker, runtime);
        }
        var container = runtime.operations(container(start));
        return switch (start.getUseCase()) {
            case ATTACH -> attach(container, start);
            case STAT_PATH ->
                container
                        .fileKind(start.getStatPath())
                        .map(kind -> new FixedResultCommand(
                                0,
                                switch (kind) {
                                    case FILE -> "file";
                                    case DIRECTORY -> "folder"; // Released clients expect this word.
                                }))
                        .orElseGet(() -> new FixedResultCommand(1, ""));
            case TAKE -> container.getArchive(start.getTake());
            case PUT -> container.putArchive(start.getPut());
            case PORT -> connect(start);
            case USE_NOT_SET, WATCH ->
                DrainedCommand.of(
                        container.exec(execOptions(start)),
                        process -> processes.runsIn(process.container(), process.pid()));
            case RUN -> throw new IllegalStateException("a run is served by its RunStream");
            case VOLUME -> throw new IllegalStateException("volume commands are dispatched to VolumeCommands");
        };
    }

    private RunStream runStream(ExecStart start) throws RuntimeFailure {
        return worker.runStream(start.getTaskId())
                .orElseThrow(
                        () -> new RuntimeFailure(Kind.NOT_FOUND, "this node has no one-off task " + start.getTaskId()));
    }

    private ContainerCommand connect(ExecStart start) throws RuntimeFailure {
        var container = runtime.inspect(container(start))
                .filter(found -> found.pid() > 0)
                .orElseThrow(() -> new RuntimeFailure(Kind.NOT_FOUND, "task " + start.getTaskId() + " is not running"));
        return ForwardedConnection.open(processes, container, start.getPort());
    }

    private static ContainerCommand attach(ContainerOperations container, ExecStart start) throws RuntimeFailure {
        var attached = container.attach(start.getInput());
        if (start.hasSize()) {
            attached.resize(CommandMessages.size(start.getSize()));
        }
        return attached;
    }

    /** Returns the name of the task's container. */
    private String container(ExecStart start) throws RuntimeFailure {
        return worker.container(start.getTaskId())
                .map(Worker.NamedContainer::name)
                .orElseThrow(() ->
                        new RuntimeFailure(Kind.NOT_FOUND, "task " + start.getTaskId() + " is no longer on this node"));
    }

    private void relay(ContainerCommand command, CommandStream client) throws LinkBroken, InterruptedException {
        var finished = new AtomicBoolean();
        var input = Thread.ofVirtual().name("command-input").start(() -> forwardInput(command, client, finished));
        try {
            var last = forwardUntilExit(command, client);
            finished.set(true);
            if (client.send(last)) {
                client.finish();
                input.join();
            }
        } catch (LinkBroken | InterruptedException failure) {
            hangUp(command);
            throw failure;
        }
    }

    private static ExecOutput forwardUntilExit(ContainerCommand command, CommandStream client)
            throws LinkBroken, InterruptedException {
        try {
            forwardOutput(command, client);
            return ExecOutput.newBuilder().setExitCode(command.exitCode()).build();
        } catch (RuntimeFailure failure) {
            return CommandMessages.refusal(failure.text());
        }
    }

    private static ContainerCommand.ExecConfig execOptions(ExecStart start) {
        return new ContainerCommand.ExecConfig(
                start.getCommandList(),
                start.getEnvironmentList(),
                start.getUser(),
                start.getDirectory(),
                start.hasSize() ? Optional.of(CommandMessages.size(start.getSize())) : Optional.empty(),
                start.getInput(),
                start.getPrivileged());
    }

    private static void forwardOutput(ContainerCommand command, CommandStream client)
            throws RuntimeFailure, LinkBroken, InterruptedException {
        for (var output = command.next(); output.isPresent(); output = command.next()) {
            if (!client.send(CommandMessages.output(output.get()))) {
                throw new LinkBroken("the client disconnected");
            }
        }
    }

    /** Forwards input until the command exits or the client disconnects. */
    private void forwardInput(ContainerCommand command, CommandStream client, AtomicBoolean finished) {
        try {
            for (var input = client.receive(); input.isPresent(); input = client.receive()) {
                CommandMessages.apply(input.get(), command);
            }
        } catch (LinkBroken | InterruptedException gone) {
            // The client has disconnected, so the command gets a hangup signal below.
        } catch (RuntimeFailure failure) {
            LOG.info("cannot forward input to a command: {}", failure.text());
        }
        if (!finished.get()) {
            hangUp(command);
        }
    }

    private void hangUp(ContainerCommand command) {
        try {
            command.process().ifPresent(process -> processes.hangUp(process.container(), process.pid()));
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot stop a command whose client disconnected: {}", failure.text());
        }
        command.close();
    }
}
