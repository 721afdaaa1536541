package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.Release;
import io.stackctl.report.NextStep;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.FileReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release whose file sets no failure action is rolled back, as far as that can hurt no data. */
@Tag("slow")
class DefaultRollbackTest {
    private static final OperatorCommand ROLLBACK = new OperatorCommand.Rollback("a", 0);
    private static final String AFTER_DB = " depends_on=db condition=HEALTHY";
    private static final String AFTER_MIGRATION = " depends_on=migrate condition=COMPLETED";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));
    private final World world = steps.world;

    /** Each start of a task that the steps have seen, as {@code SERVICE IMAGE}. */
    private final List<String> starts = new ArrayList<>();

    private final Set<String> started = new HashSet<>();

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aBadReleaseIsRolledBack() {
        deploy(unset("web good:1"));

        assertThat(deploy(unset("web broken:2"))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_web")).containsExactly("good:1");
    }

    @Test
    void aFirstDeployAndItsSuccessorsOnlyPause() {
        assertThat(deploy(unset("web broken:1"))).isInstanceOf(Verdict.Failed.class);
        assertThat(deploy(unset("web broken:2"))).isInstanceOf(Verdict.Failed.class);
        assertThat(image("a_web")).isEqualTo("broken:2");
    }

    @Test
    void aNewServiceThatNeverComesUpIsRemoved() {
        deploy(unset("web good:1"));

        assertThat(deploy(unset("web good:2"), unset("extra broken:3"))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.services()).containsExactly("a_web good:1 x1");
    }

    @Test
    void anUpgradedDatabaseStaysUntilARollbackNamesTheRevision() {
        deploy(db("good:1"), unset("web good:10" + AFTER_DB));

        assertThat(deploy(db("good:2"), unset("web broken:11" + AFTER_DB))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_web")).containsExactly("good:10");
        assertThat(revision().message())
                .contains("a_db is not rolled back", "volume a_data", "x-concurrent: true", "--to 1 a");

        assertThat(steps.refused(ROLLBACK)).contains("a_db still runs");
        assertThat(serving("a_db")).containsExactly("good:2");

        steps.accepted(new OperatorCommand.Rollback("a", 1));
        steps.outcome();
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"good:10", "good:11"})
    void aDatabaseThatFailsOnItsDataNeedsAnAbort(String web) {
        deploy(db("good:1"), unset("web good:10"));

        assertThat(deploy(db("broken:2"), unset("web " + web))).isInstanceOf(Verdict.Failed.class);
        assertThat(serving("a_web")).containsExactly("good:10");
        assertThat(steps.refused(ROLLBACK)).contains("a_db is not rolled back");

        steps.accepted(new OperatorCommand.Abort("a"));
        steps.outcome();
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "missing:2 volume=data",
                "broken:2 volume=data read-only",
                "broken:2 volume=cache",
                "broken:2 volume=data rolls-back"
            })
    void aDatabaseIsRolledBackIfThatHurtsNoDataOrItsFileAllowsIt(String release) {
        deploy(unset("db " + release.replaceFirst("\\S+", "good:1")));

        assertThat(deploy(unset("db " + release))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @Test
    void aWriterThatHasLeftTheHistoryOfItsReplicaStillCounts() {
        world.leader.request(new Change.PutSettings(world.state.settings().withTaskHistory(1)));
        String db = "db %s replicas=2 volume=data default-action";
        deploy(db.formatted("good:1"));

        assertThat(deploy(db.formatted("broken:2"))).isInstanceOf(Verdict.Failed.class);

        assertThat(image("a_db")).isEqualTo("broken:2");
    }

    @Test
    void theOptionRollsBackADatabaseToo() {
        deploy(db("good:1"));

        steps.accepted(new OperatorCommand.Deploy(
                file("a", db("broken:2")), true, 0, Optional.of(OnFailure.ROLLBACK), false, false, 0));

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @Test
    void theRollbackOfAnotherServiceSparesTheDatabase() {
        deploy(db("good:1"), "web good:10 rolls-back" + AFTER_DB);

        assertThat(deploy(db("good:2"), "web broken:11 rolls-back" + AFTER_DB)).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_db")).containsExactly("good:2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlainRollbackSparesAPausedDatabase(boolean byOption) {
        String db = byOption ? db("%s") : "db %s replicas=1 volume=data";
        deploy(db.formatted("good:1"), "web good:10" + AFTER_DB);
        steps.accepted(new OperatorCommand.Deploy(
                file("a", db.formatted("good:2"), "web broken:11" + AFTER_DB),
                true,
                0,
                Optional.of(OnFailure.PAUSE).filter(_ -> byOption),
                false,
                false,
                0));
        assertThat(outcome()).isInstanceOf(Verdict.Failed.class);

        steps.accepted(ROLLBACK);
        steps.outcome();
        assertThat(serving("a_web")).containsOnly("good:10");
        assertThat(serving("a_db")).containsExactly("good:2");

        assertThat(steps.refused(ROLLBACK)).contains("a_db still runs");
        assertThat(serving("a_db")).containsExactly("good:2");

        steps.accepted(new OperatorCommand.Rollback("a", 1));
        steps.outcome();
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @Test
    void theRollbackOfAnotherServiceSparesADatabaseThatSetsPause() {
        String db = "db %s replicas=1 volume=data";
        deploy(db.formatted("good:1"), "web good:10 rolls-back" + AFTER_DB);

        assertThat(deploy(db.formatted("good:2"), "web broken:11 rolls-back" + AFTER_DB))
                .isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_db")).containsExactly("good:2");
    }

    @ParameterizedTest
    @CsvSource({
        "volume=data, missing:11",
        "volume=data read-only, good:10",
        "volume=other, good:10",
        "volume=data rolls-back, good:10"
    })
    void aWorkerKeepsItsImageIfItWritesWhatAnotherServiceHasUpgraded(String settings, String expected) {
        String worker = "worker %s " + settings + AFTER_DB;
        deploy(db("good:1"), unset(worker.formatted("good:10")), unset("web good:20"));

        deploy(db("good:2"), unset(worker.formatted("missing:11")), unset("web good:21"));

        assertThat(serving("a_db")).containsExactly("good:2");
        assertThat(serving("a_web")).containsExactly("good:20");
        assertThat(image("a_worker")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWorkerKeepsItsImageAfterAMigrationOfItsData(boolean migrationIsNew) {
        String migrate = unset("migrate %s volume=data one-shot");
        String worker = unset("worker %s volume=data");
        if (migrationIsNew) {
            deploy(worker.formatted("good:10"), unset("web good:20"));
        } else {
            deploy(migrate.formatted("batch:1"), worker.formatted("good:10") + AFTER_MIGRATION, unset("web good:20"));
        }

        deploy(migrate.formatted("batch:2"), worker.formatted("missing:11") + AFTER_MIGRATION, unset("web good:21"));
        assertThat(image("a_worker")).isEqualTo("missing:11");

        var _ = steps.scenario.operator.run(ROLLBACK);
        steps.scenario.comesToRest();
        assertThat(image("a_worker")).isEqualTo("missing:11");
    }

    @Test
    void aRenamedDatabaseDoesNotHandItsDataBack() {
        deploy(db("good:1"));

        assertThat(deploy(unset("postgres broken:2 volume=data was=db"))).isInstanceOf(Verdict.Failed.class);
        assertThat(starts).containsOnlyOnce("a_db good:1");

        steps.accepted(new OperatorCommand.Abort("a"));
        steps.outcome();
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @Test
    void aRenamedDatabaseThatNeverStartedIsRolledBack() {
        deploy(db("good:1"));

        assertThat(deploy(unset("postgres missing:2 volume=data was=db"))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    @Test
    void anUpdateThatJoinsTheReleaseDoesNotEndTheProtection() {
        deploy(db("good:1"));
        deploy(db("broken:2"));
        steps.accepted(new OperatorCommand.Update("a", "db", "broken:3", 0));
        steps.scenario.comesToRest();

        assertThat(steps.refused(ROLLBACK)).contains("a_db is not rolled back");
    }

    @ParameterizedTest
    @ValueSource(strings = {" lifecycle one-shot", " one-shot", " JOB"})
    void noOldMigrationRuns(String kind) {
        String lifecycle = kind.contains("lifecycle") ? " lifecycle" : "";
        String api = "api %s" + lifecycle;
        String migrate = "migrate %s depends_on=api condition=HEALTHY" + kind;
        String web = "web %s" + AFTER_MIGRATION + lifecycle;
        deploy(unset(api.formatted("good:1")), unset(migrate.formatted("batch:1")), unset(web.formatted("good:10")));
        starts.clear();

        assertThat(deploy(
                        unset(api.formatted("broken:2")),
                        unset(migrate.formatted("batch:2")),
                        unset(web.formatted("good:11"))))
                .isInstanceOf(Verdict.RolledBack.class);
        assertThat(starts).noneMatch(start -> start.startsWith("a_migrate"));

        assertThat(deploy(
                        unset(api.formatted("good:3")),
                        unset(migrate.formatted("batch:3")),
                        unset(web.formatted("broken:12"))))
                .isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.refused(ROLLBACK)).contains("a_api still runs");
        observe(Duration.ofSeconds(20));
        assertThat(starts).contains("a_migrate batch:3");

        assertThat(deploy(
                        unset(api.formatted("good:4")),
                        unset(migrate.formatted("broken:4")),
                        unset(web.formatted("good:13"))))
                .isInstanceOf(Verdict.Failed.class);
        assertThat(serving("a_web")).containsExactly("good:10");
        assertThat(starts).doesNotContain("a_migrate batch:1", "a_web good:13").containsOnlyOnce("a_migrate batch:3");

        assertThat(deploy(
                        unset(api.formatted("good:3")),
                        unset(migrate.formatted("batch:5")),
                        unset(web.formatted("good:14"))))
                .isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aServiceThatWasStoppedDoesNotStartItsOldVersion() {
        deploy(unset("web good:1"), unset("other good:2"));
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "web"));
        steps.scenario.comesToRest();
        starts.clear();

        steps.accepted(
                command(file("a", unset("web broken:3"), unset("other good:2"))).asUp());

        assertThat(outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(service("a_web").isStoppedByUser()).isTrue();
        assertThat(image("a_web")).isEqualTo("good:1");
        assertThat(starts).doesNotContain("a_web good:1");
    }

    @Test
    void aServiceThatSetsPauseIsLeftAlone() {
        deploy(unset("web good:1"), "api good:10");

        assertThat(deploy(unset("web broken:2"), "api good:11")).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_web")).containsExactly("good:1");
        assertThat(serving("a_api")).containsOnly("good:11");
    }

    @Test
    void theFailureOfAServiceThatSetsPauseRollsNothingBack() {
        deploy("db good:1", unset("web good:10" + AFTER_DB));

        assertThat(deploy("db broken:2", unset("web good:11" + AFTER_DB))).isInstanceOf(Verdict.Failed.class);
        assertThat(revision().restores()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceThatRunsWellKeepsItsNewSecret(boolean otherUserFails) {
        String web = "web %s depends_on=api condition=HEALTHY" + (otherUserFails ? " secret" : "");
        deploy(unset(web.formatted("good:1")), unset("api good:10 secret"));
        List<FileReference> earlier = secrets("a_api");
        List<FileReference> earlierOfWeb = secrets("a_web");

        assertThat(deployWithNewSecret(unset(web.formatted("broken:2")), unset("api good:11 secret")))
                .isInstanceOf(Verdict.RolledBack.class);
        steps.accepted(ROLLBACK);
        steps.outcome();

        assertThat(serving("a_api")).containsExactly("good:10");
        assertThat(secrets("a_api")).isNotEqualTo(earlier);
        assertThat(secrets("a_web")).isEqualTo(earlierOfWeb);
    }

    /** The new value may be what has failed the migration. */
    @Test
    void aServiceThatTheReleaseHasNotReachedKeepsTheSecretThatItServesWith() {
        String web = unset("web %s secret" + AFTER_MIGRATION);
        deploy(unset("migrate batch:1 one-shot secret"), web.formatted("good:1"));
        List<FileReference> earlier = secrets("a_web");
        starts.clear();

        deployWithNewSecret(unset("migrate broken:2 one-shot secret"), web.formatted("good:2"));

        assertThat(secrets("a_web")).isEqualTo(earlier);
        assertThat(starts).noneMatch(start -> start.startsWith("a_web"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        good:1        | start-first          | good:1 |
        good:1        |                      | good:2 | cannot be tried
        strict:1      |                      | good:2 | cannot be tried
        strict:1      | start-first          | good:2 | failed, and the migration has completed
        strict-late:1 | start-first          | good:2 | failed, and the migration has completed
        good:1        | start-first reserves | good:2 | cannot be tried
        """)
    void afterAMigrationTheNewVersionServesUntilTheOldOneHasProvedItself(
            String old, String settings, String expected, String reason) {
        String web = unset("web %s" + (settings == null ? "" : " " + settings));
        String report = unset("report %s pre-deploy=good depends_on=web condition=HEALTHY");
        deploy(web.formatted(old), report.formatted("good:1"));
        steps.accepted(command(file("a", web.formatted("good:2"), report.formatted("broken:2"))));
        while (revision().restores().isEmpty()) {
            observe(Duration.ofMillis(100));
        }

        for (int step = 0; step < 300; step++) {
            observe(Duration.ofMillis(100));
            assertThat(serving("a_web")).isNotEmpty();
        }

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving("a_web")).containsExactly(expected);
        assertThat(image("a_web")).as("the version that a restart would get").isEqualTo(expected);
        assertThat(serving("a_report")).containsExactly("good:1");
        assertThat(revision().message()).contains(reason == null ? "rolled back" : reason);
        assertThat(revision().message().contains("a_web is not rolled back")).isEqualTo(reason != null);
    }

    @Test
    void aRollbackDuringTheTrialPromisesNothing() {
        String web = unset("web %s start-first");
        String report = unset("report %s pre-deploy=good depends_on=web condition=HEALTHY");
        deploy(web.formatted("strict:1"), report.formatted("good:1"));
        steps.accepted(command(file("a", web.formatted("good:2"), report.formatted("broken:2"))));
        while (revision().restores().isEmpty()) {
            observe(Duration.ofMillis(100));
        }

        assertThat(steps.refused(ROLLBACK)).contains("still trying the old version of service a_web");
    }

    @Test
    void aMigrationThatTheReleaseOnlyRepeatsKeepsNothing() {
        String migrate = unset("migrate batch:1 one-shot lifecycle");
        String web = unset("web %s lifecycle" + AFTER_MIGRATION);
        String report = unset("report %s lifecycle depends_on=web condition=HEALTHY");
        deploy(migrate, web.formatted("good:1"), report.formatted("good:1"));

        assertThat(deploy(migrate, web.formatted("good:2"), report.formatted("broken:2")))
                .isInstanceOf(Verdict.RolledBack.class);

        assertThat(serving("a_web")).containsExactly("good:1");
    }

    @Test
    void previousSparesUpgradedDataAlsoAfterAConvergedReleaseAndCanBeRepeated() {
        var previous = new OperatorCommand.Rollback("a", OperatorCommand.Rollback.PREVIOUS);
        deploy(db("good:1"), unset("web good:10"));
        steps.deploy(db("good:2"), unset("web good:11"));

        steps.accepted(previous);
        steps.outcome();

        assertThat(serving("a_web")).containsExactly("good:10");
        assertThat(steps.refused(previous)).contains("a_db is not rolled back");
        assertThat(serving("a_db")).containsExactly("good:2");
        assertThat(revision().number()).isEqualTo(3);
    }

    @Test
    void previousFinishesWhatTheDefaultRollbackHasLeft() {
        deploy(unset("web good:1"), "api good:10");
        deploy(unset("web broken:2"), "api good:11");
        assertThat(steps.refused(ROLLBACK)).contains("a_api still runs");

        steps.accepted(new OperatorCommand.Rollback("a", OperatorCommand.Rollback.PREVIOUS));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(serving("a_api")).containsOnly("good:10");
    }

    @ParameterizedTest
    @CsvSource({
        "db broken:2 volume=data default-action",
        "db broken:2 volume=data",
        "postgres broken:2 volume=data was=db default-action"
    })
    void theAdvisedCommandBringsAFailedDatabaseBack(String release) {
        deploy(db("good:1"));
        deploy(release + " replicas=1");

        var stack = world.state.stacks().values().findFirst().orElseThrow();
        assertThat(ReleaseReport.of(ReleaseFacts.of(world.state, stack)).next())
                .extracting(NextStep::command)
                .filteredOn(command -> !command.matches("stackctl (logs|service ps) .*"))
                .containsExactly("stackctl rollback --to 1 a");
        steps.accepted(new OperatorCommand.Rollback("a", 1));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(serving("a_db")).containsExactly("good:1");
    }

    private Verdict deployWithNewSecret(String... services) {
        steps.accepted(command(new StackFile("a", file("a", services).services(), 1, false)));
        return outcome();
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("simulation.seeds", 8));
    }

    /** Deploys and plain rollbacks interrupt each other at any moment. The operator does not roll back a converged release. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aDatabaseNeverReturnsToAnOlderImage(int seed) {
        var random = new Random(seed * 7919L);
        List<String> behaviors = List.of("good", "good", "broken", "missing", "hanging");
        deploy(db("good:1"), unset("web good:100"));
        for (int release = 2; release < 10; release++) {
            String web = "web " + behaviors.get(random.nextInt(behaviors.size())) + ":" + (100 + release)
                    + (random.nextBoolean() ? AFTER_DB : "");
            String db = behaviors.get(random.nextInt(behaviors.size())) + ":" + release;
            steps.accepted(command(file("a", db(db), unset(web))));
            for (int attempt = 0; attempt < 3; attempt++) {
                observe(Duration.ofMillis(100 + random.nextInt(random.nextBoolean() ? 3_000 : 30_000)));
                if (random.nextBoolean()
                        && (revision().result() != StackRevision.Result.SETTLED
                                || revision().restores().isPresent())) {
                    var _ = steps.scenario.operator.run(ROLLBACK);
                }
            }
        }
        observe(Duration.ofMinutes(1));

        assertThat(starts.stream()
                        .filter(start -> start.startsWith("a_db"))
                        .map(start -> Integer.valueOf(start.replaceFirst(".*:", "")))
                        .toList())
                .isSorted();
    }

    private static String unset(String service) {
        return service + " replicas=1 default-action";
    }

    private static String db(String image) {
        return unset("db " + image + " volume=data");
    }

    private static OperatorCommand.Deploy command(StackFile file) {
        return new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, 0);
    }

    private Verdict deploy(String... services) {
        steps.accepted(command(file("a", services)));
        return outcome();
    }

    private Verdict outcome() {
        observe(Duration.ofMinutes(1));
        return steps.outcome();
    }

    private void observe(Duration time) {
        Duration step = Duration.ofMillis(100);
        for (long left = time.dividedBy(step); left > 0; left--) {
            world.settle(step);
            for (Service service : world.state.services()) {
                tasks(service)
                        .filter(task -> task.status().runningSince().isPresent()
                                || task.status().exitCode().isPresent())
                        .filter(task -> started.add(task.id().value()))
                        .forEach(task -> starts.add(service.name() + " " + image(task)));
            }
        }
    }

    private Service service(String name) {
        return world.service(name).orElseThrow();
    }

    private StackRevision revision() {
        return Release.of(world.state, service("a_web")).orElseThrow().revision();
    }

    private List<FileReference> secrets(String name) {
        return world.state.spec(service(name)).container().secrets();
    }

    private String image(String name) {
        return world.state.spec(service(name)).container().image();
    }

    private String image(Task task) {
        return world.state.spec(task.spec()).container().image();
    }

    private Stream<Task> tasks(Service service) {
        return world.state.tasks().of(service.id()).values();
    }

    private List<String> serving(String name) {
        return tasks(service(name))
                .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                .map(this::image)
                .toList();
    }
}
