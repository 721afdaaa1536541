package io.stackctl.node.agent;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.wire.proto.TaskUsageMessage;
import io.stackctl.wire.proto.UsageMessage;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Streams the resource usage of the node's tasks until the client disconnects. */
final class UsageWatch implements ContainerCommand {
    private final Worker worker;
    private final ContainerRuntime runtime;
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean started;

    UsageWatch(Worker worker, ContainerRuntime runtime) {
        this.worker = worker;
        this.runtime = runtime;
    }

    @Override
    public Optional<Output> next() throws RuntimeFailure {
        try {
            if (started && closed.await(AgentLimits.USAGE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        started = true;
        return Optional.of(new Output(false, Bytes.of(sample().toByteArray())));
    }

    /** Samples concurrently, because the engine may take a second per container. */
    private UsageMessage sample() throws RuntimeFailure {
        var message = UsageMessage.newBuilder();
        var responses = new ConcurrentLinkedQueue<TaskUsageMessage>();
        var engineFailures = new ConcurrentLinkedQueue<RuntimeFailure>();
        try (var calls = Executors.newFixedThreadPool(
                AgentLimits.MAX_USAGE_CALLS, Thread.ofVirtual().factory())) {
            worker.containers()
                    .forEach(container -> calls.execute(() -> {
                        try {
                            responses.add(usage(container));
                        } catch (RuntimeFailure failure) {
                            // Other failures mean that the container does not exist yet or was removed.
                            if (failure.unreachable()) {
                                engineFailures.add(failure);
                            }
                        }
                    }));
        }
        if (!engineFailures.isEmpty()) {
            throw engineFailures.element();
        }
        message.addAllTasks(responses);
        return message.setNanos(System.nanoTime()).build();
    }

    private TaskUsageMessage usage(Worker.NamedContainer container) throws RuntimeFailure {
        var usage = runtime.operations(container.name()).usage();
        return TaskUsageMessage.newBuilder()
                .setTaskId(container.task().task().value())
                .setProcessor(usage.cpuTime().toNanos())
                .setMemory(usage.memory())
                .setLimit(usage.limit())
                .build();
    }

    @Override
    public int exitCode() {
        return 0;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
