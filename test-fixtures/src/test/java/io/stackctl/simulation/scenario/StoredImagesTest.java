package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.StoredImage;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DesiredStateConsistent;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.OperatorScript;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.spec.StoredReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the random operator's scripts with images that are pushed before each deploy and collected after each command. */
@Tag("simulation")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class StoredImagesTest {
    private static final int SEEDS = 40;

    @Test
    void everyRetainedSpecKeepsItsImageAndNoImageOutlivesItsStack() {
        int used = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            var scenario = OperatorScenario.ofNodes(2);
            var world = scenario.world;
            // As in OperatorScenario.run: an ended task's assignment may name a config that a script removes.
            world.invariants.removeIf(DesiredStateConsistent.class::isInstance);
            world.leader
                    .withPendingRequests()
                    .nodes()
                    .forEach(node -> world.leader.request(new Change.PutNode(upgraded(node))));
            for (var command : OperatorScript.of(seed)) {
                if (command instanceof OperatorCommand.Faults) {
                    continue;
                }
                if (command instanceof OperatorCommand.Deploy deploy) {
                    deploy.file()
                            .services()
                            .values()
                            .forEach(service -> push(world, deploy.file().stack(), service.image));
                }
                scenario.operator.run(command);
                collect(world);
                var state = world.leader.withPendingRequests();
                var references = ImageCatalog.users(state).keySet();
                used += references.size();
                assertThat(state.images().values().map(StoredImage::reference).distinct())
                        .as("seed %d after %s", seed, command)
                        .containsExactlyInAnyOrderElementsOf(references);
            }
            scenario.finish();
            collect(world);
            assertThat(world.leader.withPendingRequests().images())
                    .as("seed %d", seed)
                    .isEmpty();
        }
        assertThat(used).isGreaterThan(SEEDS);
    }

    private static void push(World world, String stack, String name) {
        if (!name.startsWith(ServiceFile.REGISTRY)) {
            var reference =
                    StoredReference.of(name, "0".repeat(64)).orElseThrow().text();
            var image = new StoredImage(stack, name, reference, List.of(), true, world.now, Optional.empty());
            request(world, ImageCatalog.add(world.leader.withPendingRequests(), image));
        }
    }

    /** Removes the tags first, so that only specs keep images. */
    private static void collect(World world) {
        world.leader
                .withPendingRequests()
                .images()
                .values()
                .filter(StoredImage::tagged)
                .forEach(image -> request(world, List.of(new Change.PutImage(image.withTag(false)))));
        request(world, ImageCatalog.collect(world.leader.withPendingRequests(), world.now));
    }

    private static void request(World world, List<Change> changes) {
        if (!changes.isEmpty()) {
            world.leader.request(changes.toArray(Change[]::new));
        }
    }

    private static Node upgraded(Node node) {
        var was = node.description();
        return new Node(
                node.id(),
                node.incarnation(),
                node.role(),
                node.availability(),
                node.labels(),
                new Node.Description(
                        was.hostname(),
                        was.platform(),
                        was.nanoCpus(),
                        was.memoryBytes(),
                        was.generic(),
                        Feature.MINIMUM_FORMAT,
                        was.engine()),
                node.status(),
                node.createdAt(),
                node.updatedAt());
    }
}
