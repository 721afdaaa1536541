package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the spread after an update and its rollback with that of a first deploy, under generated settings. */
@Tag("simulation")
@Tag("seeded")
class UpdateSpreadTest {
    private static final int NODES = 4;
    private static final int ROOM = 1000;
    private static final List<String> LEVELS = List.of("node.labels.zone", "node.labels.rack");

    /** What limits the replicas on a node. */
    enum Limit {
        NONE,
        MAX_REPLICAS,
        RESERVATION
    }

    record Settings(
            int seed,
            Rollout rollout,
            int levels,
            Limit limit,
            boolean excludesNode,
            boolean canary,
            int replicasBefore,
            int replicasAfter) {
        static Settings generate(int seed) {
            var random = new SplittableRandom(seed);
            var order = random.nextInt(3) == 0 ? Rollout.Order.STOP_FIRST : Rollout.Order.START_FIRST;
            var limit = List.of(Limit.values()).get(random.nextInt(3));
            int before = random.nextInt(2, 6);
            int after = random.nextBoolean() ? before : random.nextInt(2, 6);
            // A limited node has room for only one overlapping task.
            int parallelism = order == Rollout.Order.START_FIRST && limit != Limit.NONE ? 1 : random.nextInt(4);
            var delay = Duration.ofSeconds(random.nextBoolean() ? 0 : 5);
            return new Settings(
                    seed,
                    new Rollout(parallelism, delay, Duration.ofSeconds(1), 0, Rollout.OnFailure.PAUSE, order),
                    random.nextInt(3),
                    limit,
                    random.nextInt(3) == 0,
                    random.nextInt(4) == 0,
                    before,
                    after);
        }

        /** Stop-first fills nodes. Start-first needs spare room, because it gives up spread to keep every replica serving. */
        private int perNode() {
            return rollout.order() == Rollout.Order.STOP_FIRST ? 2 : 4;
        }

        ServiceSpec before() {
            return spec("good:1", replicasBefore, List.of());
        }

        ServiceSpec after() {
            var elsewhere = new Constraint("node.labels.rack", Constraint.Operator.NOT_EQUAL, "r3");
            return spec("good:2", replicasAfter, excludesNode ? List.of(elsewhere) : List.of());
        }

        private ServiceSpec spec(String image, int replicas, List<Constraint> constraints) {
            return SpecBuilder.service("demo_web")
                    .image(image)
                    .replicas(replicas)
                    .update(rollout)
                    .rollback(rollout)
                    .reserving(limit == Limit.RESERVATION ? ROOM / perNode() : 0)
                    .build()
                    .withPlacement(new Placement(
                            constraints,
                            LEVELS.subList(0, levels),
                            limit == Limit.MAX_REPLICAS ? perNode() : 0,
                            List.of()));
        }
    }

    static Stream<Settings> settings() {
        return IntStream.range(0, 120).mapToObj(Settings::generate);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void anUpdateAndItsRollbackSpreadLikeAFirstDeploy(Settings settings) {
        var cluster = deployed(settings, settings.before());
        var first = crowding(cluster.world(), settings);

        cluster.requests().deploy(settings.after(), settings.canary() ? Optional.of(1) : Optional.empty());
        run(cluster.world());
        if (settings.canary()) {
            cluster.requests().operate(web(cluster.world()), Operation.PROMOTE);
            run(cluster.world());
        }
        assertThat(web(cluster.world()).progress()).isInstanceOf(Progress.Settled.class);
        assertThat(crowding(cluster.world(), settings))
                .as("after the update with %s", settings)
                .isEqualTo(crowding(deployed(settings, settings.after()).world(), settings));

        cluster.requests().goBack(web(cluster.world()));
        run(cluster.world());
        assertThat(crowding(cluster.world(), settings))
                .as("after the rollback with %s", settings)
                .isEqualTo(first);
    }

    /** Four nodes in two zones, each in its own rack. Another service makes the first node the busiest. */
    private static FaultFreeCluster deployed(Settings settings, ServiceSpec spec) {
        var world = new World(settings.seed(), new Coverage(), Optional.empty());
        world.calm = true;
        var requests = new Requests(world);
        requests.createStack();
        for (int i = 0; i < NODES; i++) {
            world.add(NodeBuilder.node("n" + i, ROOM, Instant.EPOCH)
                    .with(Map.of("zone", "z" + i / 2, "rack", "r" + i), Instant.EPOCH));
        }
        world.after(Duration.ZERO, () -> {});
        requests.deploy(SpecBuilder.service("demo_other")
                .image("good:1")
                .replicas(2)
                .constraint(new Constraint("node.labels.rack", Constraint.Operator.EQUAL, "r0"))
                .build());
        run(world);
        requests.deploy(spec);
        run(world);
        return new FaultFreeCluster(world, requests);
    }

    /** The sorted replica counts of the zones, if the service spreads over them, and of the nodes. */
    private static List<List<Integer>> crowding(World world, Settings settings) {
        var serving = world.state
                .tasks()
                .of(web(world).id())
                .values()
                .filter(task -> task.occupiesSlot() && task.serving() instanceof Serving.InRotation)
                .toList();
        var counts = IntStream.range(0, NODES).map(i -> count(serving, "n" + i)).toArray();
        var nodes = IntStream.of(counts).sorted().boxed().toList();
        if (settings.levels() == 0) {
            return List.of(nodes);
        }
        var zones =
                Stream.of(counts[0] + counts[1], counts[2] + counts[3]).sorted().toList();
        // Either zone may get the odd replica, so nodes are compared only with the others of their zone.
        boolean evenInZones =
                Math.abs(counts[0] - counts[1]) <= 1 && (Math.abs(counts[2] - counts[3]) <= 1 || isConstrained(world));
        assertThat(evenInZones).as("even zones in %s with %s", nodes, settings).isTrue();
        return List.of(zones);
    }

    private static boolean isConstrained(World world) {
        return !world.state.spec(web(world)).placement().constraints().isEmpty();
    }

    private static int count(List<Task> tasks, String node) {
        return (int) tasks.stream()
                .filter(task -> task.node().orElseThrow().value().equals(node))
                .count();
    }

    private static void run(World world) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(Duration.ofMinutes(3)));
    }

    private static Service web(World world) {
        return world.service("demo_web").orElseThrow();
    }
}
