package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.RequestId;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.agent.probe.HostProber;
import io.stackctl.node.control.probe.HostSurvey;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.dataplane.rules.FirewallFaults;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks ports on a node where every port is in use. */
@Tag("slow")
final class PortCheckTest {
    private final AtomicInteger queries = new AtomicInteger();
    private final HostSurvey survey = new HostSurvey(this::respond);
    private volatile int takenFor = Integer.MAX_VALUE;
    private ControlPlaneFixture world;

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void aPortIsRefusedInBothModesWhereATaskMayRun() {
        for (var service : List.of(mesh("web"), host("web"))) {
            assertThatThrownBy(() -> check(service))
                    .hasMessageContaining("service demo_web: on node host nginx has 8080");
        }
    }

    @Test
    void whereNoTaskMayRunOnlyAPortOfTheMeshIsWarnedOf() throws Exception {
        var elsewhere = new Constraint("node.id", Constraint.Operator.EQUAL, "n2");
        assertThat(check(mesh("web").constraint(elsewhere)))
                .containsExactly(
                        "service demo_web: on node host nginx has 8080; the port is not published on that node");
        assertThat(check(mesh("web").replicas(0))).hasSize(1);
        assertThat(check(host("web").constraint(elsewhere))).isEmpty();
    }

    @Test
    void nothingIsQueriedAboutWhatTheClusterHoldsOrChooses() throws Exception {
        deploy("first", mesh("web"));
        for (var service : List.of(
                mesh("web"),
                mesh("other"),
                host("web"),
                service("web"),
                service("web").published(80, Optional.empty()))) {
            assertThat(check(service)).isEmpty();
        }
        assertThat(queries).hasValue(0);
    }

    @Test
    void tasksThatStillStopHoldTheirPortsForTheCluster() throws Exception {
        deploy("first", host("web"));
        world.until("a running task", state -> state.tasks().values().anyMatch(task -> task.phase() == Phase.RUNNING));
        world.cling(true);
        deploy("second", service("web"));
        assertThat(check(mesh("other"))).isEmpty();
        var _ = world.control()
                .removeStacks(RemoveStacksRequest.newBuilder()
                        .setRequestId("rm")
                        .addNames("demo")
                        .build());
        assertThat(check(mesh("other"))).isEmpty();
    }

    @Test
    void aRetryQueriesNoNode() throws Exception {
        deploy("checked", service("web"));
        assertThat(check(mesh("web"))).isEmpty();
        assertThat(queries).hasValue(0);
    }

    @Test
    void aPortThatWasTakenForAMomentIsFree() throws Exception {
        takenFor = 1;
        assertThat(check(mesh("web"))).isEmpty();
    }

    @Test
    void aNodeThatTakesNothingCountsAsFree() throws Exception {
        var over = new CountDownLatch(1);
        var stuck = new HostSurvey((_, _) -> {
            over.await();
            return true;
        });
        try {
            assertThat(check(stuck, mesh("web"))).isEmpty();
        } finally {
            over.countDown();
        }
    }

    private boolean respond(NodeId node, HostQuery query) {
        boolean taken = queries.incrementAndGet() <= takenFor;
        var prober = new HostProber(
                port -> port.published().filter(_ -> taken).map(number -> "nginx has " + number),
                _ -> FirewallFaults.NONE,
                _ -> List.of(),
                Optional::empty,
                Optional::empty);
        survey.accept(prober.probe(query), node);
        return true;
    }

    private List<String> check(SpecBuilder service) throws Exception {
        return check(survey, service);
    }

    private List<String> check(HostSurvey requested, SpecBuilder service) throws Exception {
        return new PortCheck(world::state, requested).check(new RequestId("checked"), List.of(service.build()));
    }

    private static SpecBuilder service(String name) {
        return SpecBuilder.service("demo_" + name).replicas(1);
    }

    private static SpecBuilder mesh(String name) {
        return service(name).published(80, Optional.of(8080));
    }

    private static SpecBuilder host(String name) {
        return service(name).hostPort(8080);
    }

    private void deploy(String request, SpecBuilder service) {
        var none = List.<String>of();
        var stack = new StackSpec("demo", List.of(service.build()), List.of(), List.of(), List.of(), none, none, none);
        var _ = world.control()
                .deploy(DeployRequest.newBuilder()
                        .setRequestId(request)
                        .setStack(SpecCodec.toMessage(stack))
                        .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                        .build());
    }
}
