package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.store.LogFormat;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.FileReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeated rollbacks, rollbacks after a refused deploy, and rollbacks across a secret's change, against a real manager. */
@Tag("slow")
class UndoTest {
    private static final String FILE = """
            services:
              web:
                image: IMAGE
                secrets: [key]
                deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                SETTING
            secrets: {key: {file: key}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;
    private List<FileReference> firstSecrets = List.of();

    @BeforeEach
    void deployFirstRevision() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        List.of("app:1", "app:2", "app:3").forEach(cluster.engine()::addImage);
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        run(0, deploy("app:1", "first"));
        firstSecrets = web().secrets();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void thePlanSaysWhichFailureActionAppliesAndWhy() throws IOException {
        String services = """
                services:
                  web: {image: 'app:%1$d', deploy: {update_config: {monitor: 1ms}}}
                  api: {image: 'app:%1$d', deploy: {update_config: {monitor: 1ms, failure_action: pause}}}
                  db: {image: 'app:%1$d', volumes: ['data:/data'], deploy: {update_config: {monitor: 1ms}}}
                volumes: {data: {}}
                """;
        Path file = Files.writeString(directory.resolve("actions.yml"), services.formatted(1));
        String options = " --resolve-image never -c " + file + " other";
        assertThat(run(0, "diff" + options)).doesNotContain("On failure");
        run(0, "deploy" + options);
        Files.writeString(file, services.formatted(2));

        assertThat(run(0, "diff" + options))
                .contains(
                        "On failure: roll back web (the default)\n",
                        "On failure: pause api (failure_action)\n",
                        "On failure: keep the new image of db once it has written to the data");
    }

    @Test
    void aRepeatedRollbackChangesNothingAndToGoesAnywhere() throws IOException {
        run(0, deploy("app:2", "first"));
        run(0, deploy("app:3", "first"));
        run(0, "rollback shop");
        run(0, "scale shop_web=2");

        assertThat(run(0, "rollback shop")).contains("already matches revision 2", "stackctl rollback --to 1 shop");
        assertThat(current().number()).isEqualTo(4);

        run(0, "rollback --to 3 shop");
        assertThat(web().image()).isEqualTo("app:3");
        run(0, "rollback shop");
        run(0, "rollback shop");
        assertThat(web().image()).isEqualTo("app:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | imagee: typo                |
            1 | env_file: absent.env        |
            1 |                             | --keep=-1
            7 |                             | --plan 0123456789abcdef
            """)
    void aRollbackAfterARefusedDeployChangesNothing(int code, @Nullable String setting, @Nullable String option)
            throws IOException {
        run(0, deploy("app:2", "first"));
        String refused = deploy("app:3", "first", setting == null ? "" : setting);
        run(code, option == null ? refused : refused + " " + option);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(run(8, "rollback shop")).contains("was refused", "stackctl rollback --to 1 shop");
        }
        assertThat(current().number()).isEqualTo(2);

        run(0, "rollback --to 1 shop");
        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aRollbackAfterADeployThatTheLeaderNeverSawChangesNothing() throws IOException {
        run(0, deploy("app:2", "first"));
        failToReachTheCluster();

        assertThat(runWithCache(8, "rollback shop")).contains("was refused", "stackctl rollback --to 1 shop");
        assertThat(current().number()).isEqualTo(2);

        runWithCache(0, deploy("app:2", "first"));
        runWithCache(0, "rollback shop");
        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aLaterReleaseFromAnotherComputerEndsTheLocalRecord() throws IOException {
        failToReachTheCluster();
        run(0, deploy("app:2", "first"));

        runWithCache(0, "rollback shop");
        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aRollbackAfterADeployThatCouldNotReadItsNameChangesNothing() throws IOException {
        run(0, deploy("app:2", "first"));
        runWithCache(1, "deploy --project -c " + Files.writeString(directory.resolve("broken.yml"), "name: [shop"));

        assertThat(runWithCache(8, "rollback shop")).contains("was refused");
        assertThat(current().number()).isEqualTo(2);
    }

    private void failToReachTheCluster() throws IOException {
        var run = CliRun.run(
                cacheVariables(),
                "",
                _ -> {
                    throw new ClusterException(ClusterException.Reason.UNREACHABLE, "no route", List.of());
                },
                deploy("app:3", "first").split(" ", -1));
        assertThat(run.err()).contains("no route");
    }

    private Map<String, String> cacheVariables() {
        return Map.of("XDG_CACHE_HOME", directory.resolve("cache").toString());
    }

    private String runWithCache(int code, String command) {
        return run(code, cacheVariables(), command);
    }

    @Test
    void aRefusalHoldsOnlyItsOwnClient() throws IOException {
        var pipeline = new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of());
        run(0, deploy("app:2", "first"));
        String[] refused = deploy("app:3", "first", "imagee: typo").split(" ", -1);
        assertThat(ProcessRun.as(pipeline, cluster, Map.of(), refused).code()).isEqualTo(1);

        assertThat(ProcessRun.as(pipeline, cluster, Map.of(), "rollback", "shop")
                        .err())
                .contains("was refused");
        run(0, "rollback shop");
        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aPipelineUndoesOnlyTheReleaseOfItsOwnCommit() throws IOException {
        run(0, jobOf('b'), deploy("app:2", "first"));

        assertThat(run(8, jobOf('c'), "rollback shop"))
                .contains("not of this job's commit", "stackctl rollback --to 1 shop");
        assertThat(web().image()).isEqualTo("app:2");

        for (int attempt = 0; attempt < 2; attempt++) {
            run(0, jobOf('b'), "rollback shop");
            assertThat(web().image()).isEqualTo("app:1");
        }
    }

    @Test
    void aPipelineUndoesAFailedReleaseOfAnyCommit() throws IOException {
        run(4, jobOf('b'), deploy("missing:1", "first") + " --on-failure pause");

        run(0, jobOf('c'), "rollback shop");

        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void theFailureOfAServiceThatTheReleaseDidNotChangeIsNoReasonToUndoIt() throws IOException {
        String services = """
        services:
          web: {image: 'app:%d', deploy: {update_config: {monitor: 1ms}}}
          helper: {image: 'app:1', deploy: {update_config: {monitor: 1ms}}}
        """;
        Path file = directory.resolve("two.yml");
        String deploy = "deploy --resolve-image never -c " + file + " two";
        Files.writeString(file, services.formatted(1));
        run(0, jobOf('a'), deploy);
        Files.writeString(file, services.formatted(2));
        run(0, jobOf('b'), deploy);
        Service helper = cluster.state()
                .services()
                .values()
                .filter(service -> service.name().equals("two_helper"))
                .findFirst()
                .orElseThrow();
        var failure = new RolloutCause.TasksNotStarted(1, Optional.empty());
        cluster.commitElsewhere(new Change.PutService(helper.with(new Progress.Paused(
                Progress.Direction.FORWARD, failure, cluster.state().at()))));

        assertThat(run(8, jobOf('c'), "rollback two")).contains("has not failed");
    }

    @Test
    void aJobWhoseReleaseServesAgainIsNotToldThatItIsGone() throws IOException {
        run(0, jobOf('b'), deploy("app:2", "first"));
        run(3, jobOf('c'), deploy("missing:1", "first"));

        run(0, jobOf('c'), "rollback shop");

        assertThat(run(8, jobOf('b'), "rollback shop")).contains("stackctl rollback --to 1 shop");
        assertThat(web().image()).isEqualTo("app:2");
    }

    @Test
    void theRefusalOfAnotherJobDoesNotStopARollbackAfterASmokeTest() throws IOException {
        run(0, jobOf('b'), deploy("app:2", "first"));
        run(1, jobOf('c'), deploy("app:3", "first", "imagee: typo"));

        run(8, jobOf('c'), "rollback shop");
        run(0, jobOf('b'), "rollback shop");

        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void previousGoesBackOnceWhoeverAsksAndWhateverWasRefused() throws IOException {
        run(0, deploy("app:2", "first"));
        run(0, deploy("app:3", "first"));
        run(1, deploy("app:3", "first", "imagee: typo"));

        for (int attempt = 0; attempt < 2; attempt++) {
            run(0, jobOf('c'), "rollback --to previous shop");
            assertThat(web().image()).isEqualTo("app:2");
        }
        for (String target : List.of("last", "", "0")) {
            assertThat(run(1, "rollback --to=" + target + " shop")).contains("--to must be previous");
        }
    }

    @Test
    void theAdviceAboutASecretStillSparesData() throws IOException {
        run(0, deploy("app:2", "second"));

        assertThat(printedCommand(run(8, "rollback --to previous shop"), "To keep"))
                .isEqualTo("rollback --to previous --keep-secrets shop");
    }

    @Test
    void anUpdateThatRolledItselfBackDoesNotHideTheRelease() throws IOException {
        run(0, deploy("app:2", "first"));
        run(3, "service update --no-resolve-image --image missing:1 --update-failure-action rollback shop_web");

        assertThat(run(8, "rollback shop")).contains("has already rolled itself back", "--to 1 shop");
        run(0, "rollback --to previous shop");

        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aJobThatUndoesAnotherFailureIsToldThatItsOwnReleaseServes() throws IOException {
        run(0, jobOf('b'), deploy("app:2", "first"));
        run(4, jobOf('c'), deploy("missing:1", "first") + " --on-failure pause");

        String output = run(8, jobOf('b'), "rollback shop");

        assertThat(web().image()).isEqualTo("app:2");
        assertThat(printedCommand(output, "To roll back")).isEqualTo("rollback --to 1 shop");
    }

    @Test
    void aRepeatedRollbackDoesNotPassOverALaterManualUpdate() throws IOException {
        run(0, deploy("app:2", "first"));
        run(0, "rollback shop");
        run(0, "service update --no-resolve-image --image app:3 shop_web");

        run(0, printedCommand(run(8, "rollback shop"), "To restore"));

        assertThat(web().image()).isEqualTo("app:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --detach"})
    void aRollbackThatSparesADatabaseSaysSoWithItsExitCode(String option) throws IOException {
        String services = """
        services:
          web: {image: 'app:VERSION', deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}}
          db: {image: 'app:VERSION', volumes: ['data:/data'], deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}}
        volumes: {data: {}}
        """;
        for (int version = 1; version <= 2; version++) {
            Path file = Files.writeString(
                    directory.resolve("data.yml"), services.replace("VERSION", String.valueOf(version)));
            run(0, "deploy --resolve-image never -c " + file + " other");
        }

        run(0, "restart other_db");

        String output = run(8, "rollback --to previous other" + option);

        assertThat(output)
                .contains("the rollback is incomplete: service other_db still runs", "may have upgraded, run:");
        run(0, printedCommand(output, "To restore revision 1 completely"));
    }

    @ParameterizedTest
    @CsvSource({
        "rollback shop, DB_PASSWORD, %s, true",
        "rollback shop, db_passwd, %s, false",
        "rollback shop, DATABASE_URL, postgres://app:%s@db/app, true",
        "service rollback shop_web, DB_PASSWORD, %s, true",
        "service rollback shop_web, DATABASE_URL, redis://:%s@cache, false"
    })
    void aReplacedPasswordIsGuardedLikeASecret(String command, String name, String value, boolean keep)
            throws IOException {
        String setting = "environment: ['" + name + "=" + value + "']";
        run(0, deploy("app:1", "first", setting.formatted("revoked")));
        run(0, deploy("app:2", "first", setting.formatted("rotated")));

        String refusal = run(8, command);
        assertThat(refusal).contains("--accept secret:" + name).doesNotContain("rotated", ":revoked", "=revoked");
        run(0, printedCommand(refusal, keep ? "To keep" : "To restore"));

        assertThat(web().image()).isEqualTo("app:1");
        assertThat(web().command().environment())
                .containsExactly(name + "=" + value.formatted(keep ? "rotated" : "revoked"));
        run(0, "rollback --keep-secrets --to " + current().number() + " shop");
    }

    @ParameterizedTest
    @CsvSource({
        "COMMIT_HASH=aaa, COMMIT_HASH=bbb",
        "URL=db://app:same@one, URL=db://app:same@two",
        "OTHER=1, PASSWORD=added",
        "DB_PASSWORD_FILE=/run/secrets/one, DB_PASSWORD_FILE=/run/secrets/two",
        "URL=db://app:first@one, URL=db://app:second@two",
        "PASSWORD=removed, OTHER=1"
    })
    void otherVariablesMeetNoHazard(String earlier, String later) throws IOException {
        run(0, deploy("app:1", "first", "environment: ['" + earlier + "']"));
        run(0, deploy("app:2", "first", "environment: ['" + later + "']"));

        run(0, "rollback shop");

        assertThat(web().command().environment()).containsExactly(earlier);
    }

    @Test
    void theDefaultRollbackRestoresAPasswordOnlyWhereItHasFailed() throws IOException {
        String services = """
        x-all: &all {environment: ['DB_PASSWORD=%s'], deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}}
        services:
          web: {<<: *all, image: 'app:%d'}
          worker: {<<: *all, image: '%s', depends_on: {web: {condition: service_healthy}}}
        """;
        Path file = directory.resolve("two.yml");
        String deploy = "deploy --resolve-image never -c " + file + " two";
        Files.writeString(file, services.formatted("revoked", 1, "app:1"));
        run(0, deploy);
        Files.writeString(file, services.formatted("rotated", 2, "missing:1"));

        run(3, deploy);
        run(0, "rollback two");

        assertThat(container("two_web").image()).isEqualTo("app:1");
        assertThat(container("two_web").command().environment()).containsExactly("DB_PASSWORD=rotated");
        assertThat(container("two_worker").command().environment()).containsExactly("DB_PASSWORD=revoked");
    }

    @Test
    void aRevertOfAFailedReleaseMeetsNoHazard() throws IOException {
        String services = """
        services:
          web: {image: 'app:%d', volumes: [%s], deploy: {update_config: {monitor: 1ms}}}
          worker: {image: '%s', depends_on: {web: {condition: service_healthy}}, deploy: {update_config: {monitor: 1ms}}}
        volumes: {thumbnails: {}}
        """;
        Path file = directory.resolve("two.yml");
        String deploy = "deploy --on-failure pause --resolve-image never -c " + file + " two";
        Files.writeString(file, services.formatted(1, "", "app:1"));
        run(0, deploy);
        Files.writeString(file, services.formatted(2, "'thumbnails:/thumbnails'", "missing:1"));
        run(4, deploy);

        Files.writeString(file, services.formatted(3, "", "app:1"));
        assertThat(run(8, deploy)).contains("detach:two_thumbnails");
        Files.writeString(file, services.formatted(1, "", "app:1"));
        run(0, deploy);
    }

    @Test
    void abortAndStatusFindTheProject() throws IOException {
        run(0, "deploy --resolve-image never -c " + directory.resolve("shop.yml") + " other");
        run(4, deploy("missing:1", "first") + " --on-failure pause");
        var inProject =
                Map.of("COMPOSE_FILE", directory.resolve("shop.yml").toString(), "COMPOSE_PROJECT_NAME", "shop");

        assertThat(run(4, inProject, "status"))
                .contains("Cause:", "stackctl rollback shop")
                .doesNotContain("other");
        run(0, inProject, "abort");
        run(0, inProject, "status --wait");

        var undeployed =
                Map.of("COMPOSE_FILE", directory.resolve("shop.yml").toString(), "COMPOSE_PROJECT_NAME", "absent");
        assertThat(run(0, undeployed, "status")).contains("shop", "other");
    }

    /** Checks out a commit, and returns the variables of its job. */
    private Map<String, String> jobOf(char digit) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve(".git")).resolve("HEAD"),
                String.valueOf(digit).repeat(40));
        return Map.of(
                "CI", "true", "COMPOSE_FILE", directory.resolve("shop.yml").toString());
    }

    private ContainerSpec container(String name) {
        var state = cluster.state();
        return state.spec(state.services()
                        .values()
                        .filter(service -> service.name().equals(name))
                        .findFirst()
                        .orElseThrow())
                .container();
    }

    @Test
    void aSuccessfulDeployClearsTheRefusal() throws IOException {
        run(1, deploy("app:2", "first", "imagee: typo"));
        run(0, deploy("app:2", "first"));
        run(0, "rollback shop");
        assertThat(web().image()).isEqualTo("app:1");
    }

    @Test
    void aFailedReleaseIsUndoneDespiteARefusalAndTheSecretIsNamed() throws IOException {
        run(4, deploy("missing:1", "second") + " --on-failure pause");
        run(1, deploy("app:2", "second", "imagee: typo"));

        assertThat(run(0, "rollback shop")).contains("secret shop_key returns to its earlier value");
        assertThat(web().secrets()).isEqualTo(firstSecrets);
    }

    @ParameterizedTest
    @CsvSource({
        "rollback shop, app:2, true",
        "rollback shop, app:2, false",
        "rollback shop, app:1, true",
        "service rollback shop_web, app:2, true",
        "service rollback shop_web, app:2, false",
        "service update --rollback shop_web, app:1, true"
    })
    void aReplacedSecretIsKeptOrRestoredByThePrintedCommand(String command, String image, boolean keep)
            throws IOException {
        run(0, deploy(image, "second"));
        ContainerSpec released = web();

        String refusal = run(8, command);
        assertThat(web()).isEqualTo(released);
        run(0, printedCommand(refusal, keep ? "To keep" : "To restore"));

        assertThat(web().image()).isEqualTo("app:1");
        assertThat(web().secrets()).isEqualTo(keep ? released.secrets() : firstSecrets);
    }

    @Test
    void aKeptSecretSurvivesRepeatsAndLaterAutomaticRollbacks() throws IOException {
        run(0, deploy("app:2", "second"));
        List<FileReference> second = web().secrets();

        for (String repeat : List.of("--keep-secrets", "--keep-secrets", "--keep-secrets --to 1", "--quiet")) {
            run(0, "rollback " + repeat + " shop");
            assertThat(current().number()).isEqualTo(3);
        }
        assertThat(current().secrets().stream()
                        .flatMap(id -> cluster.state().secrets().get(id).stream())
                        .map(StoredSecret::version))
                .containsExactly(second.getFirst().version().orElseThrow());
        run(0, deploy("app:1", "second"));
        assertThat(current().number()).isEqualTo(3);

        run(3, deploy("missing:1", "second") + " --on-failure rollback");
        assertThat(web().secrets()).isEqualTo(second);
        run(8, "rollback --to 1 shop");
    }

    @Test
    void thePrintedCommandsSelectTheSameCluster() throws IOException {
        run(0, deploy("app:2", "second"));

        assertThat(printedCommand(run(8, "--context default rollback shop"), "To keep"))
                .isEqualTo("rollback --to 1 --keep-secrets shop --context default");
    }

    @Test
    void thePrintedCommandsKeepTheOtherOptions() throws IOException {
        run(0, deploy("app:2", "second"));

        String command = printedCommand(run(8, "rollback -m slow --to 1 shop"), "To keep");

        assertThat(command).isEqualTo("rollback --to 1 --keep-secrets shop -m slow");
        run(0, command);
        assertThat(run(0, "history shop")).contains("slow");
    }

    @Test
    void returningToTheNewerSecretIsNoHazard() throws IOException {
        run(0, deploy("app:2", "second"));
        run(0, "rollback --accept secret:shop_key shop");
        run(0, "rollback --to 2 shop");
        run(8, "rollback shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort shop", "rollback --to 1 shop", "service rollback shop_web"})
    void undoingAFailedReleaseIsNotRefused(String command) throws IOException {
        run(4, deploy("missing:1", "second") + " --on-failure pause");

        assertThat(run(0, command)).contains("secret shop_key returns to its earlier value");
        assertThat(web().secrets()).isEqualTo(firstSecrets);
    }

    @Test
    void aFailedReleaseCanKeepItsSecret() throws IOException {
        run(4, deploy("missing:1", "second") + " --on-failure pause");
        List<FileReference> second = web().secrets();

        run(0, "rollback --keep-secrets shop");
        assertThat(web().image()).isEqualTo("app:1");
        assertThat(web().secrets()).isEqualTo(second);
    }

    @Test
    void theReportOfAnAutomaticRollbackNamesTheSecret() throws IOException {
        assertThat(run(3, deploy("missing:1", "second") + " --on-failure rollback"))
                .containsPattern("Note: +secret shop_key returns to its earlier value");
    }

    @Test
    void aSecretThatAServiceUpdateReplacedCountsToo() throws IOException {
        run(0, deploy("app:2", "first"));
        run(0, "secret create key-2 " + Files.writeString(directory.resolve("key-2"), "second"));
        String rotate =
                "service update --timeout 1m --no-resolve-image --secret-rm shop_key --secret-add source=key-2,target=key";

        assertThat(run(3, rotate + " --image missing:1 --update-failure-action rollback shop_web"))
                .containsPattern("Note: +secret shop_key returns to its earlier value");
        run(0, rotate + " shop_web");
        run(0, printedCommand(run(8, "rollback shop"), "To keep"));

        assertThat(web().image()).isEqualTo("app:1");
        assertThat(web().secrets()).extracting(FileReference::name).containsExactly("key-2");
    }

    private static String printedCommand(String output, String start) {
        String line = output.lines()
                .filter(text -> text.strip().startsWith(start))
                .findFirst()
                .orElseThrow();
        return line.substring(line.indexOf("stackctl ") + "stackctl ".length());
    }

    private StackRevision current() {
        return cluster.state()
                .stacks()
                .values()
                .findFirst()
                .flatMap(Stack::current)
                .orElseThrow();
    }

    private ContainerSpec web() {
        return container("shop_web");
    }

    private String deploy(String image, String secret) throws IOException {
        return deploy(image, secret, "");
    }

    private String deploy(String image, String secret, String setting) throws IOException {
        Files.writeString(directory.resolve("key"), secret);
        Path file = Files.writeString(
                directory.resolve("shop.yml"), FILE.replace("IMAGE", image).replace("SETTING", setting));
        return "deploy --timeout 1m --resolve-image never -c " + file + " shop";
    }

    private String run(int code, String command) {
        return run(code, Map.of(), command);
    }

    private String run(int code, Map<String, String> variables, String command) {
        var run = ProcessRun.with(cluster, variables, command.split(" ", -1));
        assertThat(run.code()).as("%s: %s", command, run).isEqualTo(code);
        return run.out() + run.err();
    }
}
