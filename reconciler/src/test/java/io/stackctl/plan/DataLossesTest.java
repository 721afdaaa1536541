package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.SourceLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataLossesTest {
    private static final NodeId NODE = new NodeId("node-a");
    private static final MountSpec DATA = volume("data", "/data");

    private final Deploys deploys = new Deploys("node-a");

    @Test
    void aRenamedVolumeIsReportedWithTheCommandThatCopiesItsData() {
        running(stack(service("db", DATA)), "data");

        assertThat(losses(stack(service("db", volume("pgdata", "/data/")))))
                .containsExactly(
                        "demo_db:/data: volume pgdata replaces volume data; the data remains in volume data on node-a;"
                                + " to recover it, run: stackctl volume export data | stackctl volume import --replace pgdata");
    }

    @Test
    void aReturnToAVolumeWithDataSuggestsNoCommandThatOverwritesIt() {
        running(stack(service("db", DATA)), "data");
        running(stack(service("db", volume("scratch", "/data"))), "scratch");

        assertThat(losses(stack(service("db", DATA))))
                .singleElement()
                .asString()
                .endsWith("run: stackctl volume export -o scratch.tar scratch");
    }

    @Test
    void aRemovedMountAndAPrunedServiceDetachTheirVolumes() {
        running(stack(service("db", DATA), service("web")), "data");

        assertThat(losses(stack(service("db"), service("web"))))
                .singleElement()
                .asString()
                .contains("volume data is no longer mounted", "stackctl volume export -o data.tar data");
        assertThat(losses(stack(service("web")))).singleElement().asString().contains("the service is removed");
    }

    @Test
    void aMountThatMovesOrShowsAnotherDirectoryIsReported() {
        running(stack(service("db", DATA)), "data");

        assertThat(losses(stack(service("db", volume("data", "/date")))))
                .singleElement()
                .asString()
                .contains("volume data moves to /date");
        assertThat(losses(stack(service("db", volume("data", "/data", "v2", Map.of())))))
                .singleElement()
                .asString()
                .contains("another directory of volume data");
    }

    @Test
    void aMountInsideAVolumeHidesItsFilesUnlessItShowsTheSameDirectory() {
        running(stack(service("db", DATA)), "data");

        var tmpfs = new MountSpec.Tmpfs("/data/uploads", false, 0, Optional.empty(), List.of());
        assertThat(deploys.accepted(stack(service("db", DATA, tmpfs)), Deploys.PRUNE)
                        .dataLoss())
                .singleElement()
                .returns(DataLoss.Kind.HIDDEN, DataLoss::kind)
                .returns("/data/uploads", DataLoss::path);
        assertThat(losses(stack(service("db", DATA, volume("data", "/data/uploads", "uploads", Map.of())))))
                .isEmpty();
        assertThat(losses(stack(service("db", DATA, volume("all", "/"), volume("other", "/database")))))
                .isEmpty();
    }

    @Test
    void aRenamedServiceLosesOnlyWhatItsSuccessorDoesNotMountAtTheSamePath() {
        running(stack(service("db", DATA, volume("logs", "/logs"))), "data", "logs");

        assertThat(losses(stack(service("postgres", DATA, volume("logs", "/logs")))))
                .isEmpty();
        assertThat(losses(stack(service("postgres", volume("data", "/pg")))))
                .satisfiesExactly(
                        text -> assertThat(text).contains("volume data moves to /pg"),
                        text -> assertThat(text).contains("no new service mounts volume logs"));
    }

    @Test
    void aVolumeNamedAfterItsServiceIsLostInARenameButNotByScalingDown() {
        var each = volume("{{.Service.Name}}-{{.Task.Slot}}", "/data");
        running(stack(service("db", each).withMode(new Mode.Replicated(2))), "demo_db-1", "demo_db-2");

        assertThat(losses(stack(service("db", each, volume("more", "/more"))))).isEmpty();
        assertThat(deploys.accepted(stack(service("postgres", each)), Deploys.PRUNE)
                        .dataLoss())
                .extracting(DataLoss::volume)
                .containsExactly("demo_db-1", "demo_db-2");
    }

    @Test
    void volumesThatAreDisposableOrWereNeverUsedAreNoLoss() {
        var cache = volume("cache", "/cache", "", Map.of(MountSpec.Volume.DISPOSABLE_LABEL, "true"));
        running(stack(service("db", cache), service("idle", DATA).withMode(new Mode.Replicated(0))), "cache");

        assertThat(losses(stack(service("db")))).isEmpty();
    }

    @Test
    void aVolumeOfARemovedStackIsReportedWhenItsServiceReturnsWithoutIt() {
        deploys.change(new Change.PutVolume(located("data").with(new LocalVolume.Claim("demo_db", 1), NODE)));

        assertThat(losses(stack(service("db", DATA)))).isEmpty();
        assertThat(losses(stack(service("db", volume("pgdata", "/data")))))
                .singleElement()
                .asString()
                .startsWith("demo_db: an earlier service of this name used volume data");
        assertThat(losses(stack(service("db", DATA, volume("uploads", "/data/uploads")))))
                .singleElement()
                .asString()
                .startsWith("demo_db:/data/uploads: a new mount hides");
    }

    @Test
    void aVolumeInsideABoundDirectoryReturnsWithoutANoteAfterItsDeletion() {
        deploys.change(new Change.PutVolume(located("code").with(new LocalVolume.Claim("demo_web", 1), NODE)));
        var code = volume("code", "/app", "", Map.of(SourceLabel.LABEL, "."));

        assertThat(losses(stack(service("web", code, volume("modules", "/app/node_modules")))))
                .isEmpty();
        assertThat(losses(stack(service("web", code, volume("db", "/app/db", "", Map.of(SourceLabel.LABEL, "./db"))))))
                .singleElement()
                .asString()
                .contains("a new mount hides");
    }

    @Test
    void aRenameToANameThatWasUsedBeforeIsComparedWithThePrunedService() {
        var nested = volume("uploads", "/data/uploads");
        running(stack(service("db", DATA, nested)), "uploads");
        for (var name : List.of("data", "old")) {
            deploys.change(new Change.PutVolume(located(name).with(new LocalVolume.Claim("demo_postgres", 1), NODE)));
        }

        assertThat(losses(stack(service("postgres", DATA, nested)))).isEmpty();
    }

    @Test
    void aVolumeOfAnotherStackIsNotReported() {
        deploys.change(new Change.PutVolume(located("data")
                .with(new LocalVolume.Claim("demo_x_db", 1), NODE)
                .ownedBy("demo_x")));

        assertThat(losses(stack(service("x_db")))).isEmpty();
    }

    @Test
    void aRollbackReportsTheDataWrittenSinceTheVolumeChanged() {
        running(stack(service("db", DATA)), "data");
        running(stack(service("db", volume("pgdata", "/data"))), "pgdata");

        assertThat(StackRollback.plan(deploys.state(), "demo", Optional.empty(), false, deploys.context()))
                .isInstanceOfSatisfying(
                        Planned.Accepted.class,
                        accepted -> assertThat(accepted.plan().dataLoss())
                                .extracting(DataLoss::volume)
                                .containsExactly("pgdata"));
    }

    private List<String> losses(StackSpec stack) {
        return deploys.accepted(stack, Deploys.PRUNE).dataLoss().stream()
                .map(DataLoss::message)
                .toList();
    }

    private void running(StackSpec stack, String... volumes) {
        deploys.deploy(stack);
        deploys.settle();
        for (var name : volumes) {
            deploys.change(new Change.PutVolume(located(name)));
        }
    }

    private static LocalVolume located(String name) {
        return LocalVolume.named(name).with(NODE, LocalVolume.Copy.CURRENT);
    }

    private static StackSpec stack(ServiceSpec... services) {
        return Specs.stack("demo", services);
    }

    private static ServiceSpec service(String name, MountSpec... mounts) {
        var spec = Specs.service("demo_" + name).withMode(new Mode.Replicated(1));
        return spec.withContainer(spec.container().withMounts(List.of(mounts)));
    }

    private static MountSpec volume(String name, String target) {
        return volume(name, target, "", Map.of());
    }

    private static MountSpec volume(String name, String target, String subpath, Map<String, String> labels) {
        return new MountSpec.Volume(
                Optional.of(name),
                target,
                false,
                false,
                Optional.of(subpath).filter(path -> !path.isEmpty()),
                Immutable.sorted(labels),
                Optional.empty());
    }
}
