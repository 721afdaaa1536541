package io.stackctl.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec.Protocol;
import io.stackctl.spec.Resources;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the heap-based scheduler with a brute-force search for the best eligible node for each task. */
@Tag("slow")
class SchedulerPropertiesTest {
    private static final int CLUSTERS = 100;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyTaskGetsTheBestNodeThatPassesAllFilters(long seed) {
        for (int i = 0; i < CLUSTERS; i++) {
            compare(new Random(seed * CLUSTERS + i));
        }
    }

    /** The scheduler keeps the order of the nodes between groups, while loads both rise and fall. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void laterGroupsOfATickSeeTheLoadsThatEarlierOnesLeft(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < CLUSTERS; i++) {
            var cluster = new Cluster().with(nodes(random, 40)).withEncrypted("secret");
            for (int service = 0; service < 8; service++) {
                cluster.with("s" + service, spec(random));
            }
            var loads = cluster.loads();
            var reference = cluster.loads();
            for (int round = 0; round < 20; round++) {
                var service = "s" + random.nextInt(8);
                var spec = Cluster.key(service, 1);
                var tasks = IntStream.rangeClosed(0, random.nextInt(12))
                        .mapToObj(slot -> cluster.wanted(service, 1, new Slot.Replica(slot + 1)))
                        .toList();

                var placed = Scheduler.place(loads, List.of(Group.of(spec, loads.demand(spec), tasks)))
                        .nodes();

                assertThat(placed.values()).containsExactlyElementsOf(byLookingAtAll(reference, spec, tasks.size()));
                tasks.stream()
                        .filter(task -> placed.containsKey(task.key()) && random.nextInt(3) == 0)
                        .map(task -> task.on(requireNonNull(placed.get(task.key())), Cluster.START))
                        .forEach(task -> {
                            loads.remove(task);
                            reference.remove(task);
                        });
            }
        }
    }

    private static void compare(Random random) {
        var cluster = new Cluster().with(nodes(random, 6)).withEncrypted("secret");
        var services = List.of("a", "b", "c");
        services.forEach(service -> cluster.with(service, spec(random)));
        for (int round = 0; round < 4; round++) {
            var service = services.get(random.nextInt(services.size()));
            var tasks = new ArrayList<Task>();
            for (int i = random.nextInt(6); i >= 0; i--) {
                tasks.add(cluster.wanted(service, 1, new Slot.Replica(100 * round + i + 1)));
            }
            var expected = byLookingAtAll(cluster.loads(), Cluster.key(service, 1), tasks.size());

            var placements = cluster.place(tasks);

            assertThat(placements.nodes().values()).containsExactlyElementsOf(expected);
            assertThat(placements.reasons()).hasSize(tasks.size() - expected.size());
        }
    }

    private static List<NodeId> byLookingAtAll(NodeLoads loads, SpecKey spec, int count) {
        var demand = loads.demand(spec);
        var chosen = new ArrayList<NodeId>();
        for (int i = 0; i < count; i++) {
            loads.candidates(spec).stream()
                    .filter(candidate -> Filters.pass(demand, candidate))
                    .min((one, other) -> one.compareTo(other))
                    .ifPresent(candidate -> {
                        candidate.reserve(demand);
                        chosen.add(candidate.node().id());
                    });
        }
        return chosen;
    }

    private static Node[] nodes(Random random, int most) {
        var nodes = new Node[1 + random.nextInt(most)];
        for (int i = 0; i < nodes.length; i++) {
            var node = Nodes.sized(
                    Nodes.node("id" + i, "zone=" + random.nextInt(3)),
                    4_000_000_000L,
                    random.nextInt(1, 5) * 1024L * Nodes.MIB);
            nodes[i] = switch (random.nextInt(9)) {
                case 8 -> Nodes.withWireguard(node);
                case 0 -> Nodes.in(node, Node.State.DOWN);
                case 1 -> node.with(Node.Availability.PAUSE, Instant.EPOCH);
                case 2 -> Nodes.on(node, "linux", "aarch64");
                default -> node;
            };
            if (random.nextInt(5) == 0) {
                var kinds = NodeCondition.Kind.values();
                nodes[i] = Nodes.with(nodes[i], kinds[random.nextInt(kinds.length)]);
            }
        }
        return nodes;
    }

    private static ServiceSpec spec(Random random) {
        return switch (random.nextInt(9)) {
            case 8 -> Specs.hooked();
            case 0 -> Specs.constrained("node.labels.zone!=" + random.nextInt(3));
            case 1 -> Specs.atMost(1 + random.nextInt(2));
            case 2 -> Specs.hostPort(80, Protocol.TCP, "");
            case 3 -> Specs.reserving(Specs.memory(1024 * Nodes.MIB));
            case 4 ->
                Specs.reserving(new Resources(
                        new Resources.Limit(0, 0, 0),
                        Specs.reservation(1_500_000_000L, 0, Map.of()).reservation()));
            case 6 -> Specs.on("secret");
            case 5 -> Specs.platforms(new Platform("linux", "amd64"));
            default -> Specs.plain();
        };
    }
}
