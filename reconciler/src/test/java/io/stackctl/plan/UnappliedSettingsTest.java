package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Placement;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A setting takes effect, or the plan says that it will not. */
class UnappliedSettingsTest {
    private static final NodeId NODE = new NodeId("node-a");
    private static final ServiceSpec LOCAL = database("", Map.of(), Map.of());
    private static final ServiceSpec NFS = database("", Map.of("type", "nfs", "device", ":/hush"), Map.of());
    private static final ServiceSpec WEB = Specs.service("demo_web").withMode(new Mode.Replicated(2));

    private final Deploys deploys = new Deploys("node-a");

    @BeforeEach
    void locateVolumes() {}

    @Test
    void aDeviceOrAPluginDoesNotReleaseATaskFromItsData() {
        run(LOCAL);
        record(LocalVolume.Copy.CURRENT);

        for (var changed : List.of(NFS, database("plugin", Map.of(), Map.of()))) {
            var plan = deploy(changed);
            assertThat(plan.isEmpty()).isTrue();
            assertThat(plan.warnings())
                    .singleElement()
                    .asString()
                    .contains("demo_data already exists on node-a with options that differ")
                    .doesNotContain("hush");
            assertThat(onlyNode()).contains(NODE);
        }
    }

    @Test
    void aNewServiceFollowsTheDataUntilItIsForgotten() {
        record(LocalVolume.Copy.CURRENT);
        deploy(NFS);
        assertThat(onlyNode()).contains(NODE);

        record(LocalVolume.Copy.RETIRED);
        assertThat(deploy(NFS).warnings()).isEmpty();
        assertThat(stored().container().mounts()).isEqualTo(NFS.container().mounts());
    }

    @Test
    void theVolumeOfAGlobalServiceStaysLocal() {
        run(LOCAL.withMode(new Mode.Global()));
        deploy(NFS.withMode(new Mode.Global()));
        assertThat(stored().container().mounts()).isEqualTo(LOCAL.container().mounts());
    }

    @Test
    void sharedStorageKeepsItsOptions() {
        run(NFS);
        assertThat(deploy(LOCAL).warnings()).singleElement().asString().contains("(device, type)");
        assertThat(stored().container().mounts()).isEqualTo(NFS.container().mounts());
    }

    @Test
    void aServiceThatAlreadyContradictsItsVolumeIsReportedAndCanBeRepaired() {
        run(NFS);
        record(LocalVolume.Copy.CURRENT);
        var plan = deploy(NFS);
        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.warnings()).singleElement().asString().contains("has local data on node-a");

        deploy(LOCAL);
        assertThat(onlyNode()).contains(NODE);
    }

    @Test
    void anotherStackDoesNotInheritTheOptions() {
        run(NFS);
        var other = Specs.mounts(
                Specs.image(Specs.service("other_db", "other_default"), "exporter:1"),
                LOCAL.container().mounts().getFirst());
        deploys.deploy(Specs.stack("other", other));

        var stored =
                deploys.state().spec(Owners.service(deploys.state(), "other_db").orElseThrow());
        assertThat(stored.container().mounts()).isEqualTo(LOCAL.container().mounts());
    }

    @Test
    void aLocalCopyOnAnExcludedNodeDoesNotChangeANewService() {
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
        record(LocalVolume.Copy.CURRENT);
        deploy(Specs.constrained(NFS, "node.hostname==node-b"));

        assertThat(stored().container().mounts()).isEqualTo(NFS.container().mounts());
    }

    @Test
    void aStackRollbackKeepsLocalData() {
        replaceSharedStorageWithLocalData();
        deploys.settle();
        assertRollbackKeeps(LOCAL, Optional.of(1L));
    }

    @Test
    void undoingAReleaseKeepsLocalData() {
        replaceSharedStorageWithLocalData();
        assertRollbackKeeps(LOCAL, Optional.empty());
    }

    @Test
    void aStackRollbackKeepsSharedStorage() {
        deploy(LOCAL);
        deploys.settle();
        run(NFS);
        assertRollbackKeeps(NFS, Optional.of(1L));
    }

    @Test
    void aServiceRollbackKeepsLocalData() {
        replaceSharedStorageWithLocalData();
        deploys.settle();
        var live = Owners.service(deploys.state(), "demo_db").orElseThrow();
        var requested =
                (ServicePlans.Outcome.Accepted) ServicePlans.rollback(deploys.state(), live, false, deploys.context());
        var automatic = ServicePlans.automaticRollback(
                deploys.state(), live, requested.service().progress(), Deploys.NOW);

        assertThat(automatic).isEqualTo(requested.changes());
        deploys.apply(automatic);
        assertThat(onlyNode()).contains(NODE);
    }

    private void replaceSharedStorageWithLocalData() {
        run(NFS);
        record(LocalVolume.Copy.CURRENT);
        deploy(LOCAL);
    }

    private void assertRollbackKeeps(ServiceSpec expected, Optional<Long> to) {
        var plan =
                ((Planned.Accepted) StackRollback.plan(deploys.state(), "demo", to, false, deploys.context())).plan();
        deploys.apply(plan.changes());
        assertThat(stored().container().mounts()).isEqualTo(expected.container().mounts());
        assertThat(plan.warnings()).anyMatch(text -> text.startsWith("volume demo_data keeps its current driver"));
    }

    @Test
    void changedVolumeLabelsAreReported() {
        run(LOCAL);
        assertThat(deploy(database("", Map.of(), Map.of("team", "a"))).warnings())
                .anyMatch(text -> text.contains("demo_data keeps its original labels on node-a"));
    }

    @Test
    void tasksAboveALoweredLimitAreReportedUnlessTheyAreReplaced() {
        run(WEB);
        assertThat(deploy(Specs.atMost(WEB, 2)).warnings()).isEmpty();
        assertThat(deploy(Specs.atMost(WEB, 1)).warnings())
                .singleElement()
                .asString()
                .contains("max_replicas_per_node: 1 on node-a", "stackctl service update --force demo_web");
        assertThat(deploy(Specs.image(Specs.atMost(WEB, 1), "other:2")).warnings())
                .isEmpty();
    }

    @Test
    void newPreferencesAreReportedOnce() {
        run(WEB);
        var spread = WEB.withPlacement(new Placement(List.of(), List.of("node.labels.zone"), 0, List.of()));
        assertThat(deploy(spread).warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("only to new tasks"),
                        second -> assertThat(second).contains("no node has that label"));
        assertThat(deploy(spread).warnings()).isEmpty();
    }

    @Test
    void anSctpPortIsReportedUnlessTheEnginePublishesIt() {
        assertThat(deploy(sctp(PortSpec.PublishMode.INGRESS)).warnings())
                .singleElement()
                .asString()
                .contains("no node serves");
        assertThat(deploy(sctp(PortSpec.PublishMode.HOST)).warnings()).isEmpty();
    }

    private static ServiceSpec sctp(PortSpec.PublishMode mode) {
        return Specs.ports(
                WEB.withMode(new Mode.Replicated(1)),
                new PortSpec(80, Optional.of(80), PortSpec.Protocol.SCTP, mode, Optional.empty()));
    }

    private StackPlan deploy(ServiceSpec spec) {
        return deploys.deploy(Specs.stack("demo", spec));
    }

    /** Starts the tasks on the first node, and then adds a second node. */
    private void run(ServiceSpec spec) {
        deploy(spec);
        deploys.settle();
        var status = new Status(
                Phase.RUNNING,
                Deploys.NOW,
                TaskActivity.routine("started"),
                Optional.empty(),
                Optional.empty(),
                Optional.of("container"),
                Optional.of(Deploys.NOW),
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        deploys.state().tasks().values().forEach(task -> deploys.change(new Change.PutTask(task.reporting(status))));
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
    }

    private void record(LocalVolume.Copy copy) {
        deploys.change(new Change.PutVolume(LocalVolume.named("demo_data").with(NODE, copy)));
    }

    private ServiceSpec stored() {
        return deploys.state().spec(Owners.service(deploys.state(), "demo_db").orElseThrow());
    }

    private Optional<NodeId> onlyNode() {
        return new VolumeScheduler(deploys.state()).onlyNode(deploys.state(), stored(), new Slot.Replica(1));
    }

    private static ServiceSpec database(String driver, Map<String, String> options, Map<String, String> ownLabels) {
        var labels = new TreeMap<>(ownLabels);
        labels.put("com.docker.stack.namespace", "demo");
        var volume = new MountSpec.Volume(
                Optional.of("demo_data"),
                "/data",
                false,
                false,
                Optional.empty(),
                labels,
                Optional.of(new MountSpec.Driver(driver, Immutable.sorted(options))));
        return Specs.mounts(Specs.service("demo_db").withMode(new Mode.Replicated(1)), volume);
    }
}
