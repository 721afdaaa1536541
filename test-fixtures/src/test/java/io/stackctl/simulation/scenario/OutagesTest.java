package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outage;
import io.stackctl.outage.Outages;
import io.stackctl.outage.ServingHistory;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutagesTest {
    private static final String DOWN = "web is down until its new task is ready";
    private static final String ROUTED = "traefik.enable";
    private static final String LBSWARM = "traefik.swarm.lbswarm";
    private static final Rollout START_FIRST = rollout(1, Rollout.Order.START_FIRST);

    private ClusterState state = oneNode();
    private int ids;
    private Duration longestDrain = Duration.ZERO;

    @Test
    void aSingleReplicaIsDownUnlessItStartsFirst() {
        assertThat(deploy(web().build())).isEmpty();
        assertThat(newImage(web())).containsExactly(DOWN + "; order: start-first avoids that");
        assertThat(newImage(web().update(START_FIRST))).isEmpty();
        assertThat(newImage(web().replicas(2))).isEmpty();
    }

    @Test
    void theAdviceAlsoFollowsAPreDeployCommand() {
        assertThat(newImage(web(), spec -> spec.withPreDeploy(List.of("migrate"))))
                .containsExactly(DOWN + "; order: start-first avoids that");
    }

    @Test
    void startFirstIsNotAdvisedWhereItCannotHelp() {
        assertThat(newImage(web().atMostPerNode(1))).containsExactly(DOWN);
        assertThat(newImage(web().reserving(5L << 30))).containsExactly(DOWN);
        assertThat(newImage(web().reserving(5L << 30).update(START_FIRST))).containsExactly(DOWN);
        assertThat(newImage(web().hostPort(80)))
                .containsExactly(
                        DOWN,
                        "web is down at port 80/tcp on each node that releases it, because only one listener can hold a host port");
    }

    @Test
    void aServiceWithAVolumeIsNeverToldToStartFirst() {
        assertThat(newImage(web(), OutagesTest::withVolume)).containsExactly(DOWN);
        assertThat(newImage(web().replicas(2).update(rollout(0, Rollout.Order.STOP_FIRST)), OutagesTest::withVolume))
                .containsExactly(DOWN + "; parallelism: 1 avoids that");
    }

    @Test
    void jobsAndServicesThatStopOnPurposeOrServeNothingAreNotMentioned() {
        deploy(web().published(80, Optional.of(8080)).build());
        assertThat(deploy(web().replicas(0).build())).isEmpty();
        assertThat(deploy(web().image("web:2").build())).isEmpty();
        assertThat(deploy(service("other").image("other:1").build())).isEmpty();
        assertThat(newImage(service("job").mode(new Mode.ReplicatedJob(1, 1)))).isEmpty();
    }

    @Test
    void onlyAServiceThatIsSeenToHaveNoListenerMayRestartUnannounced() {
        SpecBuilder named = web().on("shop_back");
        var database = new ListeningPorts(List.of(5432), List.of());

        assertThat(newImageAfterReport(named.build(), ListeningPorts.NONE)).isEmpty();
        assertThat(newImageAfterReport(named.build(), database)).containsExactly(Outage.Kind.DOWN);
        assertThat(newImageAfterReport(named.build(), ListeningPorts.UNKNOWN)).containsExactly(Outage.Kind.DOWN);
        assertThat(newImageAfterReport(withVolume(named.build()), ListeningPorts.NONE))
                .containsExactly(Outage.Kind.DOWN);
        assertThat(newImageAfterReport(named.published(80, Optional.of(8080)).build(), ListeningPorts.NONE))
                .containsExactly(Outage.Kind.DOWN);
    }

    private List<Outage.Kind> newImageAfterReport(ServiceSpec service, ListeningPorts ports) {
        state = oneNode();
        deploy(service);
        for (Service deployed : state.services()) {
            for (Task task : state.tasks().of(deployed.id())) {
                Status status = task.status();
                state = state.with(new Change.PutTask(task.reporting(status.withPorts(ports))));
            }
        }
        return rehearse(
                        Rehearsal.WORK_LIMIT,
                        service.withContainer(service.container().withImage("web:2")))
                .outages()
                .stream()
                .map(Outage::kind)
                .toList();
    }

    @Test
    void aRenamedServiceIsDownUntilItsSuccessorIsReady() {
        deploy(web().published(80, Optional.of(8080)).on("shop_front").build());
        assertThat(deploy(service("site")
                        .published(80, Optional.of(8080))
                        .on("shop_front")
                        .build()))
                .containsExactly(
                        "web is down until site is ready to take over; keeping the name and adding a network alias avoids that",
                        "web is no longer reachable at the name shop_web on network shop_front; keeping the name and adding a network alias avoids that");
    }

    @Test
    void aRenamedServiceWithoutPortsLosesOnlyItsName() {
        deploy(web().on("shop_front").build());
        assertThat(deploy(service("site").on("shop_front").build()))
                .singleElement()
                .asString()
                .startsWith("web is no longer reachable at the name shop_web");
    }

    @Test
    void aRenamedNetworkAndARenumberedPortDisappear() {
        deploy(web().published(80, Optional.of(8080)).on("shop_front", "web").build());
        String advice = "; keeping the old address until its clients have moved avoids that";
        assertThat(deploy(web().update(START_FIRST)
                        .published(80, Optional.of(8081))
                        .on("shop_edge", "web")
                        .build()))
                .containsExactly(
                        "web is no longer reachable at port 8080/tcp" + advice,
                        "web is no longer reachable at the names shop_web, web on network shop_front" + advice);
    }

    @Test
    void theProxyProtocolChangesForAllTasksAtOnce() {
        ServiceSpec plain = web().published(80, Optional.of(8080)).build();
        deploy(plain);
        var port = new PortSpec(
                80,
                Optional.of(8080),
                PortSpec.Protocol.TCP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty(),
                Optional.empty(),
                true);
        assertThat(deploy(plain.withPorts(List.of(port))))
                .singleElement()
                .asString()
                .startsWith("web fails requests at port 8080/tcp");
    }

    @Test
    void traefikMissesStoppedTasksWithoutItsLabelOrALongDrain() {
        String lost = "web loses the requests that Traefik sends to its stopped tasks;"
                + " the label traefik.swarm.lbswarm=true, deployed on its own first, avoids that";
        SpecBuilder web = web().update(START_FIRST);
        assertThat(newImage(web, spec -> labeled(spec, ROUTED))).containsExactly(lost);
        assertThat(deploy(labeled(web.image("web:3").build(), ROUTED, LBSWARM))).containsExactly(lost);
        assertThat(newImage(web, spec -> labeled(spec, ROUTED, LBSWARM))).isEmpty();
        assertThat(deploy(labeled(web.build(), ROUTED))).isEmpty();
        assertThat(newImage(web.timings(Duration.ofSeconds(30), Duration.ofMinutes(10)), spec -> labeled(spec, ROUTED)))
                .isEmpty();
    }

    @Test
    void theDefaultDrainOutlastsTraefiksRefreshOnceTheReplacementServes() {
        SpecBuilder web = web().replicas(2).timings(Defaults.DRAIN, Defaults.PROGRESS_DEADLINE);
        assertThat(newImage(web, spec -> labeled(spec, ROUTED)))
                .singleElement()
                .asString()
                .contains("Traefik");

        assertThat(newImage(web.update(START_FIRST), spec -> labeled(spec, ROUTED)))
                .isEmpty();
        assertThat(longestDrain).isBetween(Duration.ofSeconds(19), Duration.ofSeconds(20));
        assertThat(deploy(labeled(web.image("web:3").build(), ROUTED, LBSWARM))).isEmpty();
        assertThat(longestDrain).isBetween(Duration.ofSeconds(19), Duration.ofSeconds(20));

        assertThat(deploy(labeled(web.image("web:4").build(), ROUTED, LBSWARM))).isEmpty();
        assertThat(longestDrain).isLessThanOrEqualTo(Defaults.DRAIN);
        assertThat(newImage(web)).isEmpty();
        assertThat(longestDrain).isLessThanOrEqualTo(Defaults.DRAIN);
    }

    @Test
    void anUnfinishedRehearsalIsNotChecked() {
        deploy(web().build());
        assertThat(rehearse(1, web().image("web:2").build())).isEqualTo(Downtime.UNKNOWN);
    }

    private List<String> newImage(SpecBuilder service) {
        return newImage(service, UnaryOperator.identity());
    }

    private List<String> newImage(SpecBuilder service, UnaryOperator<ServiceSpec> edit) {
        state = oneNode();
        deploy(edit.apply(service.image("web:1").build()));
        return deploy(edit.apply(service.image("web:2").build()));
    }

    private List<String> deploy(ServiceSpec service) {
        Downtime downtime = rehearse(Rehearsal.WORK_LIMIT, service);
        assertThat(downtime.checked()).isTrue();
        return downtime.outages().stream().map(Outage::message).toList();
    }

    private Downtime rehearse(long workLimit, ServiceSpec service) {
        List<NetworkSpec> networks = service.networks().stream()
                .map(attachment -> new NetworkSpec(
                        attachment.network(),
                        "overlay",
                        Immutable.emptyMap(),
                        false,
                        false,
                        Immutable.emptyMap(),
                        List.of()))
                .toList();
        var stack = new StackSpec(
                "shop", List.of(service), networks, List.of(), List.of(), List.of(), List.of(), List.of());
        var context = new PlanContext(state.at(), () -> "id" + ++ids, "alice", "", Optional.empty());
        Planned planned = StackPlanner.plan(state, stack, new DeployOptions(true, false), Contents.NONE, context);
        assertThat(planned).isInstanceOf(Planned.Accepted.class);
        StackPlan plan = ((Planned.Accepted) planned).plan();
        var history = new ServingHistory("shop");
        var states = new ArrayList<ClusterState>();
        RehearsedPlan rehearsed = RehearsedPlan.of(state, plan, workLimit, history.andThen(states::add));
        Downtime downtime =
                Outages.of(state, plan, history, rehearsed.forecast().extent(), _ -> {});
        longestDrain = states.stream()
                .flatMap(step -> step.tasks()
                        .values()
                        .filter(task -> state.tasks()
                                .get(task.key())
                                .filter(old -> old.serving() instanceof Serving.InRotation)
                                .isPresent())
                        .map(task -> task.serving() instanceof Serving.Draining draining
                                ? Duration.between(step.at(), draining.until())
                                : Duration.ZERO))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        state = states.getLast();
        return downtime;
    }

    private static ClusterState oneNode() {
        var engine = new Node.Engine("28.0.0", "1.44", Immutable.emptyMap(), List.of(), List.of());
        var description = new Node.Description(
                "n1",
                new Platform("linux", "x86_64"),
                4_000_000_000L,
                8L << 30,
                Immutable.emptyMap(),
                1,
                Optional.of(engine));
        return ClusterState.EMPTY.with(new Change.PutNode(new Node(
                new NodeId("n1"),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.READY, "", "10.0.0.1"),
                Instant.EPOCH,
                Instant.EPOCH)));
    }

    private static SpecBuilder web() {
        return service("web");
    }

    private static SpecBuilder service(String name) {
        return SpecBuilder.service("shop_" + name)
                .ofStack("shop")
                .image("web:1")
                .replicas(1)
                .update(rollout(1, Rollout.Order.STOP_FIRST));
    }

    private static Rollout rollout(int parallelism, Rollout.Order order) {
        return SpecBuilder.rollout(parallelism, order, Rollout.OnFailure.PAUSE);
    }

    private static ServiceSpec withVolume(ServiceSpec spec) {
        var volume = new MountSpec.Volume(
                Optional.of("shop_data"),
                "/data",
                false,
                false,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty());
        return spec.withContainer(spec.container().withMounts(List.of(volume)));
    }

    private static ServiceSpec labeled(ServiceSpec spec, String... flags) {
        var labels = new TreeMap<>(spec.labels());
        Stream.of(flags).forEach(flag -> labels.put(flag, "true"));
        return spec.withLabels(labels);
    }
}
