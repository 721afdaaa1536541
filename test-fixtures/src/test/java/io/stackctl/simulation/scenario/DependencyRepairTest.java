package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release that changes a failing dependency of a pre-deploy command updates that dependency first. */
@Tag("simulation")
@Tag("seeded")
class DependencyRepairTest {
    private static final String OLD_WEB = "web good:10 depends_on=db";
    private static final String NEW_WEB = "web good:11 depends_on=db pre-deploy=good";
    private static final String HANGING_WEB = "web good:11 depends_on=db pre-deploy=hanging";
    private static final String ANNOUNCEMENT = "service a_db is failing, so it is updated before x-pre-deploy of a_web";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));
    private final World world = steps.world;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken:2", "hanging:2"})
    void theCommandRunsAgainstTheRepairedDependency(String image) {
        breakDatabase(image);

        steps.begin(db("good:3"), NEW_WEB);

        assertThat(warnings()).anyMatch(text -> text.startsWith(ANNOUNCEMENT));
        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(image("a_web")).isEqualTo("good:10");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aDependencyThatIsUpBetweenItsCrashesIsRepaired() {
        convergeAndCrash();

        steps.begin(db("good:3"), NEW_WEB);

        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aRollbackThatUndoesAKeptRepairSaysSo() {
        convergeAndCrash();
        steps.deploy(db("good:3"), "web good:11 depends_on=db pre-deploy=broken");
        assertRepairIsKept();

        assertThat(steps.refused(new OperatorCommand.Rollback("a", 0))).contains("a_db still runs");
        steps.accepted(new OperatorCommand.Rollback("a", 1));

        assertThat(warnings()).anyMatch(text -> text.startsWith("revision 3 kept an update of service a_db"));
    }

    @Test
    void aDependencyWhoseImageIsMissingIsRepaired() {
        steps.deploy(db("good:1"), OLD_WEB);
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "db"));
        steps.scenario.comesToRest();
        steps.accepted(
                deployWith(OnFailure.PAUSE, file("a", db("missing:2"), OLD_WEB)).asUp());
        await(() -> Release.failure(service("a_db")).isPresent());

        steps.begin(db("good:3"), NEW_WEB);

        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
    }

    @Test
    void aRolloutThatIsStillFailingIsRepairedToo() {
        steps.deploy(db("good:1"), OLD_WEB);
        steps.accepted(deployWith(OnFailure.KEEP, file("a", db("broken:2"), OLD_WEB)));
        await(() -> tasks("a_db").stream().anyMatch(task -> task.phase().failure()));

        steps.begin(db("good:3"), NEW_WEB);

        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @ParameterizedTest
    @EnumSource(OnFailure.class)
    void aFailedCommandKeepsTheRepair(OnFailure onFailure) {
        breakDatabase("broken:2");

        steps.accepted(deployWith(
                onFailure, file("a", db("good:3") + " secret", "web good:11 depends_on=db pre-deploy=broken")));

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertRepairIsKept();
        assertThat(revision().origin().rollback().orElseThrow().notes())
                .isEqualTo("service a_db keeps its update from revision 3, because it was failing before");
    }

    @Test
    void theRestoredRevisionRetainsANetworkThatTheKeptRepairAdded() {
        breakDatabase("broken:2");

        steps.deploy(db("good:3") + " backend", "web good:11 depends_on=db pre-deploy=broken");

        assertRepairIsKept();
        assertThat(revision().networks())
                .map(id -> world.state.networks().get(id).orElseThrow().name())
                .containsExactlyInAnyOrder("a_default", "a_backend");
    }

    @Test
    void aCommandThatTimesOutKeepsTheRepair() {
        breakDatabase("broken:2");

        assertThat(steps.deploy(db("good:3"), HANGING_WEB)).isInstanceOf(Verdict.RolledBack.class);
        assertRepairIsKept();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAbortKeepsTheRepair(boolean commandHasStarted) {
        breakDatabase("broken:2");
        steps.begin(db("good:3"), HANGING_WEB);
        await(() -> image("a_db").equals("good:3"));
        if (commandHasStarted) {
            awaitCommand();
        }

        steps.accepted(new OperatorCommand.Abort("a"));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertRepairIsKept();
        assertThat(revision().message()).contains("service a_db keeps its update from revision 3");
    }

    @Test
    void laterRollbacksNeverReturnToTheBrokenVersion() {
        breakDatabase("broken:2");
        steps.deploy(db("good:3"), "web good:11 depends_on=db pre-deploy=broken");

        assertThat(steps.deploy(db("good:3"), "web broken:12 depends_on=db")).isInstanceOf(Verdict.RolledBack.class);
        assertThat(servingImages("a_db")).containsExactly("good:3");

        steps.accepted(new OperatorCommand.Rollback("a", 1));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(servingImages("a_db")).containsExactly("good:1");
    }

    @Test
    void aRepairThatFailsCancelsTheReleaseBeforeTheCommand() {
        breakDatabase("broken:2");

        assertThat(steps.deploy(db("broken:3"), NEW_WEB)).isInstanceOf(Verdict.Failed.class);
        assertThat(revision().message()).contains("revision 3 failed: service a_db");
        assertThat(world.service("a_web-pre-deploy")).isEmpty();
        assertThat(image("a_web")).isEqualTo("good:10");

        assertThat(steps.deploy(db("good:4"), NEW_WEB)).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aDependencyOfAWorkingDependencyIsRepaired() {
        String web = "web good:10 depends_on=api";
        steps.deploy(db("good:1"), "api good:20 depends_on=db", web);
        deployAndPause(db("broken:2"), "api good:20 depends_on=db", web);

        steps.begin(db("good:3"), "api good:21 depends_on=db", "web good:11 depends_on=api pre-deploy=good");

        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(image("a_api")).isEqualTo("good:20");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aRepairWaitsForItsNewDependencyAndItsOwnCommand() {
        breakDatabase("broken:2");

        steps.begin("store good:30", db("good:3") + " depends_on=store pre-deploy=good", NEW_WEB);

        await(() -> image("a_db").equals("good:3"));
        assertThat(servingImages("a_store")).isNotEmpty();
        assertThat(Release.succeeded(service("a_db-pre-deploy"))).isTrue();
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void repairsFollowTheirDependencies() {
        String store = "store %s replicas=1";
        steps.deploy(store.formatted("good:30"), db("good:1"), OLD_WEB);
        deployAndPause(store.formatted("broken:31"), db("broken:2"), OLD_WEB);
        await(() -> Release.failure(service("a_store")).isPresent());

        steps.begin(store.formatted("good:32"), db("good:3") + " depends_on=store", NEW_WEB);

        await(() -> image("a_db").equals("good:3"));
        assertThat(servingImages("a_store")).containsExactly("good:32");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aCanaryDoesNotLimitTheRepair() {
        steps.deploy(db("good:1"), OLD_WEB);
        deployAndPause(db("broken:2"), OLD_WEB);

        assertThat(steps.canary("db good:3 replicas=2", NEW_WEB)).isInstanceOf(Verdict.Canary.class);
        assertThat(servingImages("a_db")).containsExactly("good:3", "good:3");
        assertThat(servingImages("a_web")).containsExactlyInAnyOrder("good:10", "good:11");
    }

    @Test
    void aProjectRepairsTheDatabaseBehindItsMigrationService() {
        String migrate = "migrate %s replicas=1 lifecycle one-shot depends_on=db condition=HEALTHY";
        String web = "web %s lifecycle depends_on=migrate condition=COMPLETED";
        steps.deploy(db("good:1") + " lifecycle", migrate.formatted("batch:1"), web.formatted("good:10"));
        deployAndPause(db("broken:2") + " lifecycle", migrate.formatted("batch:1"), web.formatted("good:10"));

        steps.begin(
                db("good:3") + " lifecycle",
                migrate.formatted("batch:2"),
                web.formatted("good:11") + " pre-deploy=good");

        awaitCommand();
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(image("a_migrate")).isEqualTo("batch:1");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aFailedMigrationServiceLeavesTheDatabaseRepaired() {
        String migrate = "migrate %s replicas=1 lifecycle one-shot depends_on=db condition=HEALTHY";
        String web = "web %s lifecycle depends_on=migrate condition=COMPLETED";
        steps.deploy(db("good:1") + " lifecycle", migrate.formatted("batch:1"), web.formatted("good:10"));
        deployAndPause(db("broken:2") + " lifecycle", migrate.formatted("batch:1"), web.formatted("good:10"));

        steps.accepted(deployWith(
                OnFailure.PAUSE,
                file("a", db("good:3") + " lifecycle", migrate.formatted("broken:2"), web.formatted("good:11"))));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(servingImages("a_web")).containsOnly("good:10");
    }

    @Test
    void aDependencyWithAWorkingReplicaWaitsForTheCommand() {
        steps.deploy("db good:1", OLD_WEB);
        deployAndPause("db broken:2", OLD_WEB);

        steps.begin("db good:3", HANGING_WEB);

        assertDatabaseWaits("broken:2");
    }

    @Test
    void aStoppedDependencyStartsWithItsOldDefinition() {
        breakDatabase("broken:2");
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "db"));

        steps.accepted(
                ReleaseSteps.deploy(file("a", db("good:3"), HANGING_WEB), 0).asUp());

        assertDatabaseWaits("broken:2");
    }

    @Test
    void aDependencyWhoseNodeIsLostWaitsForTheCommand() {
        breakDatabase("broken:2");
        steps.accepted(new OperatorCommand.NodeDown(0, 300));
        await(() -> world.state.nodes().values().anyMatch(node -> world.down(node.id())));

        steps.accepted(new OperatorCommand.Deploy(
                file("a", db("good:3"), HANGING_WEB), true, 0, Optional.empty(), false, /* allowPending= */ true, 0));

        assertDatabaseWaits("broken:2");
    }

    @Test
    void aPartialDeployDoesNotRepairASkippedDependency() {
        breakDatabase("broken:2");

        steps.accepted(deploy(file("a", db("good:3"), HANGING_WEB), 0).skipping("db"));

        assertDatabaseWaits("broken:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {" port=8001", " volume=data"})
    void aRepairTakesNothingFromAServiceOfThePreviousRelease(String resource) {
        String other = "other good:40 replicas=1";
        steps.deploy(db("good:1"), other + resource, OLD_WEB);
        deployAndPause(db("broken:2"), other + resource, OLD_WEB);

        steps.begin(db("good:3") + resource, other, HANGING_WEB);

        assertThat(warnings()).anyMatch(text -> text.contains("service a_db is failing, but cannot be updated before"));
        assertDatabaseWaits("broken:2");
    }

    @Test
    void aRepairKeepsItsOwnVolumeAndPort() {
        String own = " volume=data port=8001";
        steps.deploy(db("good:1") + own, OLD_WEB);
        deployAndPause(db("broken:2") + own, OLD_WEB);

        steps.deploy(db("good:3") + own, "web good:11 depends_on=db pre-deploy=broken");

        assertRepairIsKept();
    }

    private static String db(String image) {
        return "db " + image + " replicas=1";
    }

    private static OperatorCommand.Deploy deployWith(OnFailure onFailure, StackFile file) {
        return new OperatorCommand.Deploy(file, true, 0, Optional.of(onFailure), false, false, 0);
    }

    private void breakDatabase(String image) {
        steps.deploy(db("good:1"), OLD_WEB);
        deployAndPause(db(image), OLD_WEB);
    }

    /** Ends while a task of the crash loop is serving. */
    private void convergeAndCrash() {
        steps.begin(db("late:2"), OLD_WEB);
        await(() -> tasks("a_db").stream()
                .anyMatch(task -> task.attempts().consecutive() >= 2 && task.serving() instanceof Serving.InRotation));
        assertThat(revision().result()).isEqualTo(StackRevision.Result.SETTLED);
    }

    private void deployAndPause(String... services) {
        steps.accepted(deployWith(OnFailure.PAUSE, file("a", services)));
        await(() -> Release.failure(service("a_db")).isPresent());
    }

    private void assertRepairIsKept() {
        assertThat(servingImages("a_db")).containsExactly("good:3");
        assertThat(service("a_db").progress()).isEqualTo(Progress.SETTLED);
        assertThat(image("a_web")).isEqualTo("good:10");
        assertThat(revision().result()).isEqualTo(StackRevision.Result.SETTLED);
        assertThat(revision().services()).containsEntry("db", service("a_db").spec());
    }

    private void assertDatabaseWaits(String image) {
        assertThat(warnings()).noneMatch(text -> text.startsWith(ANNOUNCEMENT));
        assertThat(steps.state()).isEqualTo(ReleaseState.PREPARING);
        world.settle(Duration.ofSeconds(10));
        assertThat(image("a_db")).isEqualTo(image);
    }

    private void awaitCommand() {
        await(() -> tasks("a_web-pre-deploy").stream().anyMatch(task -> task.desired() == Desired.COMPLETE));
    }

    private void await(BooleanSupplier condition) {
        for (int step = 0; step < 30_000 && !condition.getAsBoolean(); step++) {
            world.settle(Duration.ofMillis(20));
        }
        assertThat(condition.getAsBoolean()).as("the awaited condition").isTrue();
    }

    private List<String> warnings() {
        return steps.scenario.operator.warnings("a");
    }

    private Service service(String name) {
        return world.service(name).orElseThrow();
    }

    private StackRevision revision() {
        return Release.of(world.state, service("a_db")).orElseThrow().revision();
    }

    private String image(String name) {
        return world.state.spec(service(name)).container().image();
    }

    private List<Task> tasks(String name) {
        return world.service(name).stream()
                .flatMap(service -> world.state.tasks().of(service.id()).values())
                .toList();
    }

    private List<String> servingImages(String name) {
        return tasks(name).stream()
                .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                .map(task -> world.state.spec(task.spec()).container().image())
                .toList();
    }
}
