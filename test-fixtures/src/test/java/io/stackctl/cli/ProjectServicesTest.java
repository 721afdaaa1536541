package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.compose.ShellWords;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.store.LogFormat;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that act on some of a project's services, against a real manager. */
@Tag("slow")
class ProjectServicesTest {
    private static final String SHOP = """
            services:
              db: {<<: *app}
              web: {<<: *app, depends_on: {db: {condition: service_started, restart: true}}}
              mail: {<<: *app, networks: [back], configs: [motd]}
              tool: {<<: *app, profiles: [tools], networks: [tools], configs: [help]}
            networks: {back: {}, tools: {}}
            configs: {motd: {content: hello}, help: {content: usage}}
            """;
    private static final String WEB_AND_TOOL =
            "services: {web: {<<: *app, scale: 2}, tool: {<<: *app, profiles: [tools]}}";
    private static final String UP = "deploy --project --resolve-image never --timeout 60s";

    @TempDir
    private Path directory = Path.of("");

    private final FakeVolumes volumes = new FakeVolumes(() -> directory);
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> digests = new ConcurrentHashMap<>();
    private volatile CompletableFuture<Boolean> registryResponds = CompletableFuture.completedFuture(true);
    private volatile List<Platform> platforms = List.of();
    private volatile boolean registryIsDown;
    private ProcessCluster cluster;

    private Optional<RegistryImage> lookUp(String image) throws RuntimeFailure {
        if (registryIsDown) {
            throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "connection refused");
        }
        registryResponds.join();
        return Optional.ofNullable(digests.get(image)).map(digest -> new RegistryImage(digest, platforms));
    }

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory, (image, _) -> lookUp(image));
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
        cluster.engine().useVolumes(volumes);
        cluster.upgradeAgent();
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        // The client has no local images.
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("docker"), "#!/bin/sh\nexit 1\n"),
                PosixFilePermissions.fromString("rwx------"));
        write(SHOP);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void write(String services) throws IOException {
        var file = Files.writeString(directory.resolve("compose.yaml"), """
                name: shop
                x-app: &app
                  image: app:${TAG:-1}
                  x-drain: 0s
                  deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}
                """ + services);

        variables.putAll(Map.of("COMPOSE_FILE", file.toString(), "PATH", directory.toString()));
    }

    private ProcessRun run(int code, String line) {
        var result = ProcessRun.with(cluster, variables, line.split(" ", -1));
        assertThat(result.code()).as("%s: %s", line, result).isEqualTo(code);
        return result;
    }

    private List<String> services() {
        return run(0, "service ls --format {{.Name}},{{.Image}},{{.Replicas}}")
                .out()
                .replace("shop_", "")
                .lines()
                .toList();
    }

    private Service service(String name) {
        return Lookup.serviceByName(cluster.state(), "shop_" + name).orElseThrow();
    }

    private List<String> running(String name) {
        return Lookup.serviceByName(cluster.state(), "shop_" + name).stream()
                .flatMap(service -> cluster.state().tasks().of(service.id()).values())
                .filter(task -> task.phase() == Phase.RUNNING)
                .map(task -> task.id().value())
                .toList();
    }

    @Test
    void anAmbiguousNameIsRefusedAndBothSpellingsWork() {
        assertThat(run(1, UP + " db").err())
                .contains("stackctl " + UP + " --service db\n", "COMPOSE_PROJECT_NAME=db stackctl " + UP + "\n");
        run(1, UP + " tool");
        assertThat(run(1, UP + " web db").err()).contains("--service");
        assertThat(run(1, UP + " --service wep").err()).contains("did you mean web?");
        run(1, UP + " --no-deps");
        run(1, UP + " --prune --service db");
        assertThat(services()).isEmpty();
        String withFile = "diff --project -c " + variables.get("COMPOSE_FILE") + " db";
        run(0, withFile);

        run(0, UP + " --service db");
        assertThat(services()).containsExactly("db,app:1,1/1");
        run(1, withFile);

        variables.put("COMPOSE_PROJECT_NAME", "db");
        assertThat(run(0, UP + " -d").out()).contains("Creating service db_web");
        variables.remove("COMPOSE_PROJECT_NAME");
        variables.put("TAG", "2");
        assertThat(run(0, UP + " -d db").out()).contains("Updating service db_web");
    }

    @Test
    void runAddsAnInactiveServiceWithoutReplicasAndChangesNoOther() throws IOException {
        write(SHOP.replace("profiles: [tools]", "profiles: [tools], depends_on: [web], ports: ['8080:80']"));
        run(0, UP);
        run(0, "stop");
        variables.put("TAG", "2");
        run(0, "run -d --name alone --no-deps tool");
        assertThat(running("db")).isEmpty();
        assertThat(run(0, "run -d --name once tool").out()).isEqualTo("once\n");
        assertThat(services())
                .contains("db,app:1,1/1", "web,app:1,1/1", "tool,app:2,0/0")
                .anyMatch(line -> line.startsWith("once,app:2,"));
        assertThat(service("mail").stopped()).isTrue();
        assertThat(service("tool").ports()).isEmpty();
        assertThat(run(0, "history").out()).containsOnlyOnce("run tool");
    }

    @Test
    void runLeavesAServiceThatOnlyADeployStarts() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        run(0, "run -d tool");
        assertThat(run(0, UP + " --prune").out()).doesNotContain("Removing service shop_tool\n");
        assertThat(services()).contains("tool,app:1,0/0");
        assertThat(problems()).noneMatch(problem -> problem.stack().equals("shop"));
        for (String line : List.of("scale tool=1", "restart tool")) {
            assertThat(run(1, line).err()).contains("stackctl deploy --project --service tool");
        }
        run(0, UP + " --service tool");
        assertThat(services()).contains("tool,app:1,1/1");
    }

    private ContainerSpec container(String fullName) {
        return cluster.state()
                .spec(Lookup.serviceByName(cluster.state(), fullName).orElseThrow())
                .container();
    }

    @Test
    void runRefusesAnotherTagAndBothOfItsCommandsWork() throws IOException {
        write("services: {web: {<<: *app, environment: [V=$TAG], configs: [motd]}}\nconfigs: {motd: {content: hello}}");
        variables.put("TAG", "1");
        run(0, UP);
        Service before = service("web");
        assertThat(run(0, "run -d web").err()).isEqualTo(ProcessRun.CLUSTER_LINE);
        variables.remove("TAG");
        String options = "run -d --env-file " + Files.writeString(directory.resolve("next"), "TAG=2\n") + " -c "
                + variables.remove("COMPOSE_FILE");

        List<String> advice = advice(run(1, options + " --name old -e A=b web migrate --to it's"));
        assertThat(advice).hasSize(2);
        assertThat(services()).noneMatch(service -> service.startsWith("old"));

        assertThat(paste(advice.getFirst()).err()).contains("WARNING", "names app:2", "--build shop_web COMMAND");
        assertThat(container("old").image()).isEqualTo("app:1");
        assertThat(container("old").command().environment()).contains("A=b");
        assertThat(container("old").command().arguments()).containsExactly("migrate", "--to", "it's");

        paste(advice.getLast().replace("--name old", "--name new"));
        assertThat(container("new").command().arguments()).containsExactly("migrate", "--to", "it's");
        assertThat(container("new").image()).startsWith("app:2");
        assertThat(container("new").command().environment()).contains("V=2");
        assertThat(container("new").configs()).isEqualTo(container("shop_web").configs());
        assertThat(service("web").spec()).isEqualTo(before.spec());
        assertThat(history()).hasSize(1);
    }

    @Test
    void theRefusalOfAnotherTagKeepsTheInputOfTheCommandAndNoPasswordInAPipeline() throws IOException {
        write("services: {web: {<<: *app}}");
        run(0, UP);
        variables.put("TAG", "2");
        assertThat(advice(ProcessRun.interactively(cluster, variables, "run", "web", "sh")))
                .containsExactly("stackctl run --interactive shop_web sh", "stackctl run --build web sh");

        variables.put("CI", "true");
        assertThat(run(1, "run -d -e KEY=hunter2 web login hunter2").err())
                .contains("names app:2", "shop_web COMMAND", "--build web COMMAND")
                .doesNotContain("hunter2");
    }

    private static List<String> advice(ProcessRun refused) {
        return refused.err()
                .lines()
                .filter(line -> line.contains("stackctl run"))
                .map(line -> line.substring(line.indexOf("stackctl run")))
                .toList();
    }

    private ProcessRun paste(String line) {
        String[] words = ShellWords.split(line).orElseThrow().stream().skip(1).toArray(String[]::new);
        var result = ProcessRun.with(cluster, variables, words);
        assertThat(result.code()).as("%s: %s", line, result).isZero();
        return result;
    }

    private static String withDatabase(String image, String rest) {
        return """
                services:
                  db: {<<: *app, image: '%s', restart: always}
                  cache: {<<: *app, depends_on: [db], %s}
                  web: {<<: *app, depends_on: [cache], %s}
                  tool: {<<: *app, depends_on: [db], profiles: [tools]}
                """.formatted(image, rest, rest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "tool"})
    void runWithBuildFirstDeploysTheRepairOfAFailingDependency(String service) throws IOException {
        write(withDatabase("app:1", "environment: [V=1]"));
        run(0, UP);
        write(withDatabase("missing:1", "environment: [V=1]"));
        // Otherwise the old task would keep working.
        run(0, "stop db");
        run(4, UP + " --service db --on-failure pause");
        var others = List.of(service("cache").spec(), service("web").spec());

        write(withDatabase("app:2", "environment: [V=2]"));
        run(0, "run -d --build --no-deps web");
        assertThat(container("shop_db").image()).isEqualTo("missing:1");
        assertThat(run(0, "run -d --build " + service).err()).contains("Deploying db first");

        assertThat(services()).contains("db,app:2,1/1");
        assertThat(List.of(service("cache").spec(), service("web").spec())).isEqualTo(others);
        run(0, UP);
    }

    @Test
    void runWithBuildLeavesAWorkingDependencyAsItIs() throws IOException {
        write(withDatabase("app:1", "environment: [V=1]"));
        run(0, UP);
        write(withDatabase("app:2", "environment: [V=2]"));

        run(0, "run -d --build web");

        assertThat(history()).hasSize(1);
    }

    private String publish(String digit) {
        String digest = "sha256:" + digit.repeat(64);
        digests.put("app:1", digest);
        cluster.engine().addImage("app:1@" + digest);
        return "app:1@" + digest;
    }

    @Test
    void runWithBuildNeedsANodeOfTheNewImagesPlatform() throws IOException {
        write("services: {web: {<<: *app}}");
        publish("a");
        run(0, "deploy --project --timeout 60s");
        String image = publish("b");
        digests.put(image, digests.get("app:1"));
        platforms = List.of(new Platform("linux", "amd64"), new Platform("linux", "arm64"));

        run(0, "run -d --name new --build web");

        var spec = cluster.state()
                .spec(Lookup.serviceByName(cluster.state(), "new").orElseThrow());
        assertThat(spec.container().image()).isEqualTo(image);
        assertThat(spec.placement().imagePlatforms()).containsExactlyInAnyOrderElementsOf(platforms);
    }

    @Test
    void runWithBuildUsesTheFilesImageIfARollbackRestoresItMeanwhile() throws IOException {
        write("services: {web: {<<: *app, environment: [V=$UNSET]}}");
        run(0, UP);
        run(0, "service update -d --image app:2 --no-resolve-image shop_web");

        var result = runDuring("UNSET", "rollback --to 1 shop", "run -d --name new --build web");

        assertThat(result.code()).as("%s", result).isZero();
        assertThat(container("shop_web").image()).isEqualTo("app:1");
        assertThat(container("new").image()).isEqualTo("app:1");
    }

    @Test
    void runWarnsIfItCreatesAStackBesideADeployOfTheSameFile() throws IOException {
        write("services: {web: {<<: *app}, tool: {<<: *app, profiles: [tools]}}");
        run(0, UP + " prod");

        assertThat(run(0, "run -d web").err()).contains("WARNING: this creates stack shop", "specify prod_web");
    }

    @Test
    void runDoesNotWarnOfAnotherApplicationOrIfTheStackWasChosen() throws IOException {
        write("services: {web: {<<: *app}, db: {<<: *app}}");
        run(0, UP + " prod");
        variables.put("COMPOSE_PROJECT_NAME", "staging");
        assertThat(run(0, "run -d web").err()).doesNotContain("WARNING");

        run(0, "rm staging");
        variables.remove("COMPOSE_PROJECT_NAME");
        write("services: {web: {<<: *app}}");
        assertThat(run(0, "run -d web").err()).doesNotContain("WARNING");
    }

    @Test
    void aTagWithARecordedDigestFailsTheDeployIfItCannotBeLookedUp() throws IOException {
        write("services: {web: {<<: *app}}");
        String first = publish("a");
        run(0, "deploy --project --timeout 60s");
        write("services: {web: {<<: *app, environment: {A: b}}}");
        registryIsDown = true;
        var before = cluster.state().specs();

        assertThat(run(1, "deploy --project --detach").err())
                .contains("app:1 of service shop_web", "connection refused", "add --resolve-image changed");
        assertThat(run(1, "service update --image app:1 shop_web").err()).contains("omit --image");
        var diff = run(0, "diff --project");
        assertThat(diff.out() + diff.err()).contains("the deploy would fail", "--resolve-image changed");
        assertThat(cluster.state().specs()).isEqualTo(before);

        run(0, "deploy --project --timeout 60s --resolve-image changed");
        assertThat(container("shop_web").image()).isEqualTo(first);
        run(0, "run -d web");
    }

    @Test
    void aTagThatNeverHadADigestIsDeployedWithoutItsRegistry() throws IOException {
        write("services: {web: {<<: *app}}");
        publish("a");
        run(0, "deploy --project --timeout 60s");
        registryIsDown = true;
        variables.put("TAG", "2");

        run(1, "deploy --project --strict-images");
        assertThat(run(0, "deploy --project --timeout 60s").err()).contains("cannot resolve the digest");
        run(0, "deploy --project --timeout 60s");
        assertThat(container("shop_web").image()).isEqualTo("app:2");
    }

    @Test
    void runWarnsOfAMovedTagAndDoesNotWaitForASilentRegistry() throws IOException {
        write("services: {web: {<<: *app, configs: [motd], ports: ['80']}}\nconfigs: {motd: {content: hello}}");
        String first = publish("a");
        run(0, "deploy --project --timeout 60s");
        assertThat(run(0, "run -d web").err()).isEqualTo(ProcessRun.CLUSTER_LINE);

        String second = publish("b");
        run(0, "stop");
        assertThat(run(0, "run -d --name old web").err()).contains("app:1 now refers to another");
        run(0, "run -d --name new --build web");
        assertThat(container("old").image()).isEqualTo(first);
        assertThat(container("new").image()).isEqualTo(second);
        assertThat(container("shop_web").image()).isEqualTo(first);
        assertThat(service("web").stopped()).isTrue();

        registryResponds = new CompletableFuture<>();
        try {
            assertThat(run(0, "run -d web").err()).contains("could not be checked");
        } finally {
            registryResponds.complete(true);
        }
    }

    @Test
    void runBuildGetsTemporaryCopiesOfChangedSecretsAndUploads() throws IOException {
        Path scripts = Files.createDirectory(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("1.sql"), "one");
        Files.writeString(directory.resolve("token"), "first");
        write("services: {web: {<<: *app, secrets: [token], volumes: ['./scripts:/scripts:ro']}}\n"
                + "secrets: {token: {file: token}}");
        run(0, UP);
        ContainerSpec deployed = container("shop_web");
        run(0, "run -d --name same --build web");
        assertThat(container("same").secrets()).isEqualTo(deployed.secrets());
        assertThat(container("same").configs()).isEqualTo(deployed.configs());

        Files.writeString(scripts.resolve("2.sql"), "two");
        Files.writeString(directory.resolve("token"), "second");
        run(0, "run -d --name new --build web");
        assertThat(container("new").secrets().getFirst().name()).startsWith("run-");
        assertThat(container("new").configs())
                .singleElement()
                .matches(ArchiveConfigs::isArchive)
                .isNotIn(deployed.configs());
        assertThat(container("shop_web")).isEqualTo(deployed);
        assertThat(history()).hasSize(1);

        cluster.skipTime(Limits.UNUSED_CONTENT_AGE);
        run(0, "service rm same");
        assertThat(contentNames()).hasSize(4);
        run(0, "service rm new");
        Await.until(
                "the copies are removed",
                Duration.ofMinutes(1),
                () -> contentNames().size() == 2);
        assertThat(contentNames()).allMatch(name -> name.startsWith("shop_"));
    }

    private List<String> contentNames() {
        return Stream.concat(
                        cluster.state().secrets().values().map(StoredSecret::name),
                        cluster.state().configs().values().map(StoredConfig::name))
                .toList();
    }

    @Test
    void theDeployRoleCanCompareAndRunTheFileButGainsNoPrivilege() throws IOException {
        Path scripts = Files.createDirectory(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("1.sql"), "one");
        Files.writeString(directory.resolve("token"), "first");
        String services = "services: {web: {<<: *app, secrets: [token], volumes: ['./scripts:/scripts:ro']}}\n"
                + "secrets: {token: {file: token}}";
        write(services);
        publish("a");
        runAsDeployer(0, "deploy --project --timeout 60s");
        assertThat(runAsDeployer(0, "run -d web").err()).isEqualTo(ProcessRun.CLUSTER_LINE);

        Files.writeString(scripts.resolve("2.sql"), "two");
        Files.writeString(directory.resolve("token"), "second");
        publish("b");
        assertThat(runAsDeployer(0, "run -d web").err()).contains("now refers to another");
        runAsDeployer(0, "run -d --build web");

        write(services.replace("<<: *app", "<<: *app, cap_add: [SYS_ADMIN]"));
        assertThat(runAsDeployer(1, "run -d --build web").err()).contains("SYS_ADMIN");
    }

    private ProcessRun runAsDeployer(int code, String line) {
        var grant = new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of());
        var result = ProcessRun.as(grant, cluster, variables, line.split(" ", -1));
        assertThat(result.code()).as("%s: %s", line, result).isEqualTo(code);
        return result;
    }

    @Test
    void runBuildDoesNotWriteChangedFilesToTheVolumeOfTheService() throws IOException {
        Path site = Files.createDirectory(directory.resolve("site"));
        Files.writeString(site.resolve("index.html"), "one");
        write("services: {web: {<<: *app, volumes: [{type: bind, source: ./site, target: /site, x-bind: sync}]}}");
        run(0, UP + " -d");
        run(0, "run -d --build web");
        Files.writeString(site.resolve("index.html"), "two");
        assertThat(run(1, "run -d --build web").err()).contains("/site would be written to the service's volume");
    }

    @Test
    void runBuildRefusesToCreateANetwork() throws IOException {
        run(0, UP);
        write("services: {web: {<<: *app, networks: [extra]}}\nnetworks: {extra: {}}");
        assertThat(run(1, "run -d --build web").err()).contains("shop_extra does not exist yet", "deploy first");
    }

    @Test
    void runWorksWithAnUnreadableFileUnlessItMustBuild() throws IOException {
        run(0, UP);
        write("services: {web: {image: '${MISSING:?}'}}");
        assertThat(run(0, "run -d shop_web").err()).contains("cannot be read");
        assertThat(run(1, "run -d --build shop_web").err()).contains("MISSING");
        assertThat(run(1, "run -d -c - web").err()).contains("not stdin");
        assertThat(run(1, "run -d --build app:1").err()).contains("no such service");
    }

    private List<Problem> problems() {
        return Problems.of(cluster.state(), Instant.now()).active();
    }

    private List<StackRevision> history() {
        return cluster.state().stacks().values().toList().getFirst().revisions();
    }

    @Test
    void runKeepsTheFailureActionOfARollingRelease() throws IOException {
        write(WEB_AND_TOOL.replace("scale: 2", "deploy: {update_config: {monitor: 1h}}"));
        run(0, UP + " -d --on-failure keep");
        var tool = CompletableFuture.supplyAsync(() -> ProcessRun.with(cluster, variables, "run", "-d", "tool"));
        Await.until("run has deployed", Duration.ofMinutes(1), () -> history().size() == 2);
        assertThat(history().getLast().onFailure()).contains(StackRevision.OnFailure.KEEP);
        run(0, "service rm shop_web");
        tool.join();
    }

    @Test
    void runLeavesTheLengthOfTheHistoryAsItIs() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        run(0, "run -d tool");
        assertThat(cluster.state().stacks().values().map(stack -> stack.historyLimit()))
                .containsExactly(10);
    }

    @Test
    void onlyADeployOfTheWholeFileStopsAScheduleThatItLacks() throws IOException {
        write(WEB_AND_TOOL.replace(
                "services: {",
                "services: {nightly: {image: 'app:1', x-schedule: '0 3 * * *', deploy: {mode: replicated-job}}, "));
        run(0, UP);
        write(WEB_AND_TOOL);
        run(0, "run -d tool");
        run(0, UP + " --service web");
        assertThat(cluster.state().services().values()).noneMatch(service -> service.stopped());
        run(0, UP);
        assertThat(cluster.state()
                        .services()
                        .values()
                        .filter(service -> service.stopped())
                        .map(service -> service.name()))
                .containsExactly("shop_nightly");
    }

    @Test
    void runDoesNotEraseTheRefusalOfADeploy() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        variables.put("TAG", "2");
        run(0, UP);
        run(7, UP + " --plan 0123456789abcdef");
        run(0, "run -d tool");
        assertThat(run(8, "rollback shop").err()).contains("was refused");
    }

    @Test
    void runAddsNoServiceToAStackThatIsNoProject() throws IOException {
        write(WEB_AND_TOOL.replace(", scale: 2", ""));
        run(0, "deploy -d --resolve-image never -c " + variables.get("COMPOSE_FILE") + " shop");
        assertThat(run(1, "run -d tool").err()).contains("without --project");
    }

    @Test
    void runLeavesAConcurrentDeployAlone() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        variables.put("TAG", "2");
        assertThat(runToolDuring(UP + " --canary 1")).contains("canary");
        assertThat(run(1, "run -d tool").err()).contains("canary");
        run(0, "promote shop");
        assertThat(runToolDuring(UP + " --service tool")).contains("deployed in the meantime");
        assertThat(services()).contains("tool,app:2,1/1");
    }

    /** Runs the deploy just before {@code run} asks for the stack's lock, and returns the error of {@code run}. */
    private String runToolDuring(String deploy) {
        var result = runDuring("Preparing", deploy, "run -d tool");
        assertThat(result.code()).as("%s", result).isEqualTo(1);
        return result.err();
    }

    /** Runs {@code line}, and runs {@code deploy} in the middle of it, as soon as it has printed {@code text}. */
    private ProcessRun runDuring(String text, String deploy, String line) {
        var err = new ByteArrayOutputStream() {
            private boolean deployed;

            @Override
            public void flush() {
                if (!deployed && toString(StandardCharsets.UTF_8).contains(text)) {
                    deployed = true;
                    run(0, deploy);
                }
            }
        };
        return ProcessRun.with(cluster, variables, err, line.split(" ", -1));
    }

    @Test
    void runHidesNoDeployFromARollback() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        variables.put("TAG", "2");
        run(0, UP);
        run(0, "run -d tool");
        run(0, "rollback");
        assertThat(services()).contains("web,app:1,2/2");
    }

    @Test
    void runSettlesNoFailedFirstDeploy() throws IOException {
        write(WEB_AND_TOOL);
        variables.put("TAG", "missing");
        run(4, UP);
        assertThat(run(1, "run -d tool").err()).contains("complete a deploy").doesNotContain("rollback");
        variables.put("TAG", "1");
        run(0, UP);
        run(0, "run -d tool");
    }

    @Test
    void runSettlesNoPausedUpdate() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        for (String undo : List.of("abort shop", "rollback shop")) {
            variables.put("TAG", "missing");
            run(4, UP + " --on-failure pause");
            variables.remove("TAG");
            assertThat(run(1, "run -d tool").err()).contains("stackctl rollback shop");
            run(0, undo);
            run(0, "run -d tool");
            assertThat(services()).contains("web,app:1,2/2");
        }
    }

    @Test
    void runResolvesNoFailedDeploy() throws IOException {
        write(WEB_AND_TOOL);
        run(0, UP);
        variables.put("TAG", "missing");
        run(3, UP + " --on-failure rollback");
        variables.remove("TAG");
        run(0, "run -d tool");
        assertThat(problems()).anyMatch(problem -> problem.kind() == ProblemKind.DEPLOY_FAILED);
    }

    @Test
    void runBeforeTheFirstDeployDoesNotSkipThePreDeployCommand() throws IOException {
        write("""
                services:
                  web: {<<: *app, x-pre-deploy: [migrate]}
                  job: {image: 'app:1', deploy: {mode: replicated-job}}
                """);
        run(0, "run -d web");
        run(0, "run -d job");
        assertThat(cluster.state().tasks().of(service("job").id()).values()).isEmpty();
        assertThat(cluster.state().services().values()).noneMatch(Service::preDeploy);
        run(0, UP + " -d");
        assertThat(cluster.state().services().values()).anyMatch(Service::preDeploy);
    }

    @Test
    void runNeverTakesAServiceThatItCannotAddForAnImage() throws IOException {
        write(
                "services: {agent: {image: 'app:1', profiles: [tools], environment: ['KEY=${KEY:?}'], deploy: {mode: global, update_config: {monitor: 1ms}}}}");
        assertThat(run(1, "run -d agent").err()).contains("KEY");
        variables.put("KEY", "1");
        assertThat(run(1, "run -d agent").err()).contains("global service", "deploy the service first", "agent:latest");
        assertThat(run(0, "run -d agent:latest").out()).startsWith("run-run-");
        run(0, UP + " --service agent");
        assertThat(run(0, "run -d agent").out()).startsWith("shop_agent-run-");
    }

    @Test
    void aPartialDeployIsARevisionThatLeavesOtherServicesAlone() {
        run(0, UP + " --service web");
        assertThat(services()).containsExactly("db,app:1,1/1", "web,app:1,1/1");
        run(0, UP);
        run(0, "scale db=2");
        run(0, "stop mail");

        variables.put("TAG", "missing");
        run(3, UP + " --service web --no-deps --on-failure rollback");
        variables.put("TAG", "2");
        assertThat(run(0, "diff --project --service web --no-deps").out()).doesNotContain("--prune");
        run(0, UP + " --service web --no-deps -m fix");

        assertThat(services()).contains("db,app:1,2/2", "web,app:2,1/1");
        assertThat(service("mail").stopped()).isTrue();
        assertThat(run(0, "history").out()).contains("fix (only web)");
        assertThat(run(0, "rollback").err()).contains("stackctl start shop_mail");
        assertThat(service("mail").stopped()).isTrue();
        run(0, "start mail");
        assertThat(services()).containsExactly("db,app:1,1/1", "mail,app:1,1/1", "web,app:1,1/1");
    }

    @Test
    void aFailedDependencyThatIsSkippedFailsNoDeployAndBecomesNoRollbackTarget() {
        run(0, UP);
        var working = service("db").spec();
        variables.put("TAG", "missing");
        run(4, UP + " --service db --on-failure pause");
        variables.put("TAG", "2");

        run(0, UP + " --service web --no-deps");

        var revision =
                cluster.state().stacks().values().toList().getFirst().current().orElseThrow();
        assertThat(revision.result()).isEqualTo(StackRevision.Result.SETTLED);
        assertThat(revision.services()).containsEntry("db", working);
        assertThat(services()).contains("web,app:2,1/1");
        variables.put("TAG", "missing");
        run(4, UP + " --service mail --on-failure pause");
    }

    @Test
    void aPreDeployCommandStartsNoSkippedService() throws IOException {
        run(0, UP);
        run(0, "stop db mail");
        write(SHOP.replace("web: {", "web: {x-pre-deploy: migrate, "));
        variables.put("TAG", "2");

        run(0, UP + " -d --service web --no-deps");
        Await.until(
                "the command runs",
                Duration.ofMinutes(1),
                () -> !running("web-pre-deploy").isEmpty());
        cluster.engine().exit(running("web-pre-deploy").getFirst(), 0);

        Await.until(
                "web is updated",
                Duration.ofMinutes(1),
                () -> cluster.state().spec(service("web")).container().image().equals("app:2"));
        assertThat(List.of(service("db"), service("mail"))).allMatch(Service::stopped);
    }

    @Test
    void pruningKeepsAnInactiveProfileEvenIfItHasFailed() throws IOException {
        run(0, UP);
        variables.put("TAG", "missing");
        run(4, UP + " --service tool --on-failure pause");
        variables.remove("TAG");
        run(0, UP);
        write(SHOP.replaceAll("  mail:.*\n", ""));

        assertThat(run(0, UP + " --prune").out())
                .contains("Removing service shop_mail", "Removing config shop_motd")
                .doesNotContain("shop_tool", "shop_help");

        assertThat(services()).containsExactly("db,app:1,1/1", "tool,app:missing,0/1", "web,app:1,1/1");
    }

    @Test
    void aSkippedServiceGetsNoSecondWriterUnlessTheFileSaysSo() throws IOException {
        String file = "volumes: {data: {}}\nservices: {old: {<<: *app, %s}, new: {<<: *app, %s}}";
        String mount = "volumes: ['data:/data']";
        write(file.formatted(mount, mount));
        run(0, UP + " --service old");
        run(0, "diff --project --service new");

        write(file.formatted("", mount));
        assertThat(run(1, UP + " --service new").err()).contains("volume shop_data", "add --service old");
        run(0, UP + " --service new --service old --accept detach:shop_data");

        write(file.formatted(mount, mount + ", profiles: [next]"));
        assertThat(run(1, UP + " --prune").err()).contains("activate its profile", "stackctl service rm shop_new");
        run(0, "diff --project --profile next");
        run(0, "service rm shop_new");
        run(0, UP + " --prune");
    }

    @Test
    void servicesThatShareChangedFilesOrANamespaceAreDeployedTogether() throws IOException {
        var code = Files.createDirectory(directory.resolve("src")).resolve("main.py");
        Files.writeString(code, "1");
        write("""
                services:
                  web: &web
                    image: unpullable:1
                    volumes: [{type: bind, source: ./src, target: /src, x-bind: sync}]
                  worker: *web
                  sidecar: {image: "unpullable:1", network_mode: "service:web"}
                """);
        assertThat(run(1, UP + " -d --service sidecar --no-deps").err()).contains("add --service web");
        run(0, UP + " -d --service sidecar --no-deps --service web");
        run(0, UP + " -d --service worker");

        Files.writeString(code, "2");
        assertThat(run(1, UP + " -d --service web").err()).contains("shares changed files", "add --service worker");
        run(0, UP + " -d --service web --service worker");
    }

    @Test
    void aMissingExternalVolumeIsRefusedUntilItIsCreated() throws IOException {
        write("services: {db: {<<: *app, volumes: ['rows:/rows']}}\nvolumes: {rows: {external: true}}");

        assertThat(run(1, UP + " -d").err())
                .contains("external volume rows exists on no node", "docker volume create rows");
        run(1, "diff --project");
        var plain = " -c " + variables.get("COMPOSE_FILE") + " shop";
        run(1, "diff" + plain);
        assertThat(run(1, "deploy --resolve-image never" + plain).err())
                .contains("external volume rows exists on no node", "docker volume create rows");
        assertThat(services()).isEmpty();

        volumes.create("rows", Map.of());
        run(0, "diff" + plain);
        run(0, UP);
    }

    @Test
    void aRestartFollowsDependenciesAndLeavesInactiveProfilesAlone() {
        run(0, UP + " --profile tools");
        var before = running("web");
        assertThat(run(0, "restart --no-deps db").out()).isEqualTo("Restarting service shop_db\n");
        assertThat(running("web")).isEqualTo(before);

        assertThat(run(0, "restart db").out())
                .containsSubsequence("shop_db", "shop_web")
                .doesNotContain("mail");
        assertThat(running("web")).hasSize(1).isNotEqualTo(before);

        run(0, "stop mail");
        assertThat(run(0, "restart").out()).doesNotContain("tool");
        assertThat(running("mail")).hasSize(1);
        assertThat(run(0, UP).out()).doesNotContain("Updating");
        assertThat(run(1, "restart db nothing").out()).isEmpty();
    }

    @Test
    void aRestartDoesNotCompleteAnUpdateThatIsHeldBack() throws IOException {
        write("services: {web: {<<: *app, scale: 2}}");
        run(0, UP);
        variables.put("TAG", "2");
        for (String remedy : List.of("abort shop", "promote shop")) {
            run(0, UP + " --canary 1");
            assertThat(run(1, "restart web").err()).contains("stackctl " + remedy);
            run(0, remedy);
            run(0, "restart web");
        }

        run(0, "service update -d --force --update-delay 1h shop_web");
        run(0, "service pause shop_web");
        assertThat(run(1, "restart web").err()).contains("stackctl service resume shop_web");
        run(0, "service resume -d shop_web");
        run(0, "restart -d web");
    }

    @Test
    void startWarnsOfAStoppedDependency() {
        run(0, UP);
        run(0, "stop");

        assertThat(run(0, "start web").err()).contains("stackctl start shop_db").doesNotContain("mail");

        run(0, "start shop_db");
        assertThat(run(0, "start web").err()).doesNotContain("WARNING");
    }

    @Test
    void aFailedPreDeployJobCountsEvenIfASkippedServiceHasItsName() throws IOException {
        write("services: {web: {<<: *app, x-pre-deploy: migrate}, web-pre-deploy: {<<: *app}}");
        variables.put("TAG", "missing");

        run(4, UP + " --service web");
    }

    @Test
    void unchangedBindsTakeOneLineExceptInJson() throws IOException {
        Files.writeString(directory.resolve("a.conf"), "a");
        Files.writeString(directory.resolve("b.conf"), "b");
        write("services: {web: {<<: *app, volumes: ['./a.conf:/a.conf:ro', './b.conf:/b.conf:ro', './data:/data']}}");
        assertThat(run(0, UP).err())
                .contains("Bind ./a.conf", "volume shop_dir.data (no local files to upload)")
                .doesNotContain("Unchanged: ");

        Files.writeString(directory.resolve("b.conf"), "changed");
        var diff = "diff --project --resolve-image never";
        assertThat(run(0, diff).out()).containsOnlyOnce("Bind ").contains("Bind ./b.conf", "Unchanged: 2 binds\n");
        assertThat(run(0, diff + " -o json").out())
                .contains("Bind ./a.conf", "(missing here)")
                .doesNotContain("Unchanged: ");
        assertThat(run(0, UP).err()).containsOnlyOnce("Bind ").contains("Bind ./b.conf", "Unchanged: 2 binds\n");
        assertThat(run(0, "rm shop").err())
                .contains("removed stack shop and its history (1 service, 2 configs, 1 network)\n");
    }
}
