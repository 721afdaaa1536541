package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.usage.UsageSamples;
import io.stackctl.cluster.NodeId;
import io.stackctl.inspect.Fields;
import io.stackctl.report.ServiceState;
import io.stackctl.template.Value;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the last minutes of CPU and memory usage. Sampling puts load on the Docker Engines, so it starts with the first
 * query and stops once {@link Limits#USAGE_WINDOW} has passed without a query.
 *
 * <p>Usage is summed under the keys {@code cluster}, {@code node/ID}, {@code stack/NAME}, {@code service/NAME} and
 * {@code task/ID}.
 */
final class UsageHistory implements AutoCloseable {
    private final ClusterClient client;
    private final InstantSource clock;
    private final ClusterWatch watch;
    private final Deque<Sample> history = new ArrayDeque<>();
    private final Map<NodeId, String> nodeErrors = new HashMap<>();
    private Optional<Thread> sampler = Optional.empty();
    private Deadline idleDeadline = Deadline.expired();
    private boolean closed;

    private record UsageTotal(double cpus, long memory) {
        UsageTotal plus(UsageTotal other) {
            return new UsageTotal(cpus + other.cpus, memory + other.memory);
        }

        Fields fields() {
            return new Fields()
                    .put("cpu", new Value.Decimal(Math.round(cpus * 1000) / 1000.0))
                    .put("memory", Value.of(memory));
        }
    }

    private record Sample(Instant at, Map<String, UsageTotal> sums) {}

    UsageHistory(ClusterClient client, InstantSource clock, ClusterWatch watch) {
        this.client = client;
        this.clock = clock;
        this.watch = watch;
    }

    /** Returns the current usage by key, the history of one key, and the nodes that report nothing, with the reason. */
    synchronized Value query(String key) {
        idleDeadline = Deadline.after(Limits.USAGE_WINDOW);
        if (sampler.isEmpty() && !closed) {
            sampler = Optional.of(Thread.ofVirtual().name("usage").start(this::run));
        }
        boolean listsTasks = !key.equals("cluster") && !key.startsWith("stack/");
        var current = new Fields();
        Optional.ofNullable(history.peekLast())
                .ifPresent(sample -> sample.sums().forEach((name, sum) -> {
                    if (listsTasks || !name.startsWith("task/")) {
                        current.object(name, sum.fields());
                    }
                }));
        var reasons = new TreeMap<String, String>();
        nodeErrors.forEach((node, reason) -> reasons.put(node.value(), reason));
        return new Fields()
                .put("at", JsonValues.time(clock.instant()))
                .put("window", Value.of(Limits.USAGE_WINDOW.toMillis()))
                .object("current", current)
                .put(
                        "series",
                        JsonValues.list(history.stream()
                                .flatMap(sample ->
                                        Optional.ofNullable(sample.sums().get(key))
                                                .map(sum -> sum.fields().put("at", JsonValues.time(sample.at())))
                                                .stream())))
                .put("silent", Value.of(reasons))
                .value();
    }

    private void run() {
        // Subscribe, because summing usage needs the current task list even while no page is subscribed.
        watch.subscribe();
        try (var samples = new UsageSamples(client)) {
            for (long round = 1; continueSampling(); round++) {
                var services = watch.services();
                var nodes = UsageSamples.nodesOf(services);
                if (round % Limits.USAGE_RETRY_ROUNDS == 0) {
                    samples.retryFailed();
                }
                samples.subscribe(nodes);
                add(new Sample(clock.instant(), sums(services, samples)), nodes, samples.failures());
                TimeUnit.NANOSECONDS.sleep(Limits.USAGE_INTERVAL.toNanos());
            }
        } catch (InterruptedException _) {
            // The dashboard is shutting down.
        } finally {
            watch.unsubscribe();
        }
    }

    private synchronized boolean continueSampling() {
        if (!idleDeadline.hasExpired()) {
            return true;
        }
        sampler = Optional.empty();
        history.clear();
        nodeErrors.clear();
        return false;
    }

    private synchronized void add(Sample sample, Set<NodeId> nodes, Map<NodeId, String> failures) {
        // A node keeps its error during retries, until it reports usage.
        nodeErrors.putAll(failures);
        nodeErrors
                .keySet()
                .removeIf(node -> !nodes.contains(node) || sample.sums().containsKey("node/" + node.value()));
        history.addLast(sample);
        if (history.size() > Limits.USAGE_WINDOW.dividedBy(Limits.USAGE_INTERVAL)) {
            history.removeFirst();
        }
    }

    private static Map<String, UsageTotal> sums(List<ServiceState> services, UsageSamples samples) {
        var sums = new HashMap<String, UsageTotal>();
        for (var service : services) {
            for (var task : service.tasks()) {
                samples.usageOf(task.id()).filter(_ -> task.phase().started()).ifPresent(usage -> {
                    var keys = new ArrayList<>(List.of(
                            "cluster",
                            "service/" + service.name(),
                            "task/" + task.id().value()));
                    service.stackName().ifPresent(stack -> keys.add("stack/" + stack));
                    task.node().ifPresent(node -> keys.add("node/" + node.value()));
                    // Interned, because every sample in the history repeats the same keys.
                    keys.forEach(key ->
                            sums.merge(key.intern(), new UsageTotal(usage.cpus(), usage.memory()), UsageTotal::plus));
                });
            }
        }
        return sums;
    }

    @Override
    public synchronized void close() {
        closed = true;
        sampler.ifPresent(Thread::interrupt);
    }
}
