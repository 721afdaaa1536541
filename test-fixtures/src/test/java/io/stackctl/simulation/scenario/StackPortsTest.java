package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.plan.Consent;
import io.stackctl.report.RolloutWaits;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Rollout.OnFailure;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.copy.ContainerSpecCopy;
import io.stackctl.spec.copy.ServiceSpecCopy;
import io.stackctl.spec.project.SharedNamespaces;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a stack's release waits for ports, including those on which a sidecar listens in its owner's network namespace. */
class StackPortsTest {
    private static final Duration ROLLOUT_TIME = Duration.ofMinutes(5);

    private final World world = new World(1, new Coverage(), List.of(), false);
    private final Requests requests = new Requests(world);
    private boolean sidecarAwaitsOwner;

    @BeforeEach
    void deploy() {
        world.calm = true;
        OperatorScenario.formCluster(world, 2);
        requests.createStack();
        world.settle(Duration.ofSeconds(1));
        var handlers = new Handlers(world);
        var network =
                new NetworkSpec("back", "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of());
        assertThat(handlers.query(new NetworkRequests.Create(handlers.id(), network, Consent.NONE)))
                .isPresent();
        world.observePorts();
        world.settle(Duration.ofSeconds(1));
        assertThat(release(90, "listens-on:90")).isEqualTo(Progress.SETTLED);
    }

    @Test
    void anOwnerAndItsSidecarMoveToANewPortThatOpensLate() {
        assertThat(release(80, "listens-late:1")).isEqualTo(Progress.SETTLED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listens-late:1", "listens-on:90"})
    void aTargetThatTheSidecarNeverOpensFails(String sidecarImage) {
        assertThat(release(81, sidecarImage)).asString().contains("not on the new target port 81");
    }

    @Test
    void aWaitNamesItsPortAndItsEnd() {
        run(List.of(web("listens-on:80.9100")), ROLLOUT_TIME);
        run(List.of(web("listens-on:80")), Duration.ofSeconds(15));
        assertThat(waits()).singleElement().asString().contains("port 9100", "the update continues in");
    }

    @Test
    void aWaitForANewTargetNamesItsPortAndItsEnd() {
        run(ownerAndSidecar(81, "listens-late:1"), Duration.ofSeconds(60));
        assertThat(waits()).singleElement().asString().contains("demo_vpn", "target port 81", "the update fails in");
    }

    @Test
    void aSidecarThatStartsAfterItsOwnerWarnsOfAWrongTarget() {
        sidecarAwaitsOwner = true;
        run(ownerAndSidecar(81, "listens-on:80"), Duration.ofSeconds(25));
        assertThat(waits()).singleElement().asString().contains("demo_app", "target port 81", "with a warning in");
        world.settle(Duration.ofSeconds(40));
        assertThat(world.service("demo_app").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).singleElement().asString().contains("target port 81");
    }

    @ParameterizedTest
    @ValueSource(strings = {"listens-on:80", "listens-late:1"})
    void aSidecarThatStartsAfterItsOwnerAndOpensTheTargetDoesNotWarn(String sidecarImage) {
        sidecarAwaitsOwner = true;
        assertThat(release(80, sidecarImage)).isEqualTo(Progress.SETTLED);
        assertThat(world.service("demo_app").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aSidecarThatDropsItsOwnersPortIsHeld() {
        release(90, "good:2");
        assertThat(world.service("demo_app").orElseThrow().progress()).isNotEqualTo(Progress.SETTLED);
    }

    private List<String> waits() {
        var status = StatusReader.read(StatusWriter.stack(world.state, Requests.STACK_NAME));
        return new RolloutWaits(status, Optional.empty()).lines();
    }

    private List<String> warnings() {
        return world.tasks().stream()
                .filter(Task::alive)
                .flatMap(task -> task.status().warnings().stream())
                .toList();
    }

    private static ServiceSpec web(String image) {
        return SpecBuilder.service("demo_web")
                .image(image)
                .published(80, Optional.of(8081))
                .update(SpecBuilder.rollout(1, Rollout.Order.START_FIRST, OnFailure.PAUSE))
                .timings(Duration.ZERO, Duration.ofMinutes(2))
                .build();
    }

    /** Returns the owner's progress. */
    private Progress release(int target, String sidecarImage) {
        run(ownerAndSidecar(target, sidecarImage), ROLLOUT_TIME);
        return world.service("demo_vpn").orElseThrow().progress();
    }

    private List<ServiceSpec> ownerAndSidecar(int target, String sidecarImage) {
        ServiceSpec owner = SpecBuilder.service("demo_vpn")
                .ofStack("demo")
                .image("listens-on:1")
                .on("back")
                .published(target, Optional.of(8080))
                .timings(Duration.ZERO, Duration.ofMinutes(2))
                .build();
        ServiceSpec app = SpecBuilder.service("demo_app")
                .ofStack("demo")
                .image(sidecarImage)
                .on("none")
                .build();
        var labels = new TreeMap<>(app.container().labels());
        labels.put(SharedNamespaces.Kind.NETWORK.label(), "vpn");
        ServiceSpec sidecar = ServiceSpecCopy.of(app)
                .container(ContainerSpecCopy.of(app.container()).labels(labels).build())
                .dependencies(Optional.of(new Dependencies(new TreeMap<>(Map.of("vpn", Condition.HEALTHY))))
                        .filter(_ -> sidecarAwaitsOwner))
                .build();
        return List.of(owner, sidecar);
    }

    private void run(List<ServiceSpec> services, Duration time) {
        assertThat(requests.release(services)).isEmpty();
        world.settle(time);
    }
}
