package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.node.WebhookReceiver;
import io.stackctl.node.FreePorts;
import io.stackctl.node.docker.ContainerDefinition;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice about releases, services, networks, images and projects on a single node. */
@Tag("cluster")
class StackRemediesTest {
    private static RemedyHost host;
    private static int stacks;

    private final String stack = "s" + ++stacks;
    private final String web = stack + "_web";

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        host = new RemedyHost(root, "a");
        host.init();
    }

    @AfterAll
    static void stop() {
        Stream.ofNullable(host).forEach(RemedyHost::close);
    }

    @BeforeEach
    void enterProject() throws IOException {
        host.environment.put("COMPOSE_FILE", host.write(stack + "/compose.yml", "services: {}"));
        host.installDocker("exit 1");
    }

    @AfterEach
    void remove() {
        host.environment.remove("COMPOSE_PROJECT_NAME");
        host.good("rm --detach " + stack);
    }

    private String release(String image) throws IOException {
        return web("image: '" + image + "', deploy: {replicas: 2, " + RemedyHost.QUICK + "}");
    }

    private String web(String settings) throws IOException {
        return host.deployment(stack, "services: {web: {<<: *app, " + settings + "}}");
    }

    private String broken(String image) throws IOException {
        return web(
                "image: " + image
                        + ", deploy: {replicas: 2, update_config: {monitor: 1m, failure_action: pause}, rollback_config: {monitor: 1ms}}");
    }

    private void assertRuns(String image) {
        Await.until(
                "both replicas run " + image,
                LocalDaemon.LIMIT,
                () -> host.containers(web).stream()
                        .map(container -> container.spec().container().image())
                        .toList()
                        .equals(List.of(image, image)));
    }

    @Test
    void aFailedReleaseIsExplainedAndRolledBack() throws IOException {
        host.good(release("app:1"));

        String crashed = host.refused(broken("crash"));
        assertThat(crashed).doesNotContain("--on-failure keep");
        assertThat(host.follow(crashed, "logs")).contains("out of cheese");
        host.follow(crashed, "rollback");
        assertRuns("app:1");

        String rejected =
                host.refused("service update --no-resolve-image --update-monitor 1m --image unstartable " + web);
        assertThat(host.follow(rejected, "service ps")).contains("no such entrypoint");
        host.follow(rejected, "service rollback");
        assertRuns("app:1");
    }

    @Test
    void aCanaryIsAbortedOrPromoted() throws IOException {
        host.good(release("app:1"));
        host.follow(host.good(release("app:2") + " --canary 1"), "abort");
        assertRuns("app:1");
        host.follow(host.good(release("app:2") + " --canary 1"), "promote");
        assertRuns("app:2");
        host.good(release("app:3") + " --canary 1");
        host.follow(host.good("ps " + stack), "promote");
        assertRuns("app:3");
    }

    @Test
    void aPausedUpdateIsResumed() throws IOException {
        host.good(release("app:1"));
        host.good("node update --availability pause a");
        try {
            host.good(release("app:2") + " --detach --allow-pending");
            host.good("service pause " + web);
        } finally {
            host.good("node update --availability active a");
        }
        assertThat(PrintedCommand.in(host.good("ps " + stack), "service resume"))
                .isEqualTo(PrintedCommand.in(host.refused("restart " + web), "service resume"));
        host.unblock("restart " + web, "service resume");
        assertRuns("app:2");
    }

    @Test
    void aFinishedReleaseIsUndone() throws IOException {
        host.good(release("app:1"));
        host.follow(host.refused("abort " + stack), "rm");
        assertThat(host.containers(web)).isEmpty();

        host.good(release("app:1") + " -m first");
        host.follow(host.refused("rollback " + stack), "stop");
        assertThat(host.containers(web)).isEmpty();
        host.good("start " + stack);
        assertThat(host.follow(host.refused("rollback --to=-1 " + stack), "history"))
                .contains("first");
        host.good(release("app:2"));
        host.follow(host.refused("abort " + stack), "rollback");
        assertRuns("app:1");
    }

    @Test
    void aHangingPreDeployCommandIsCanceled() throws IOException {
        String hanging = "image: 'app:2', x-pre-deploy: migrate";
        host.good(web(hanging) + " --detach");
        host.follow(host.refused("promote " + stack), "abort");
        awaitEndOfPreDeployCommand();

        host.good(release("app:1"));
        host.good(web(hanging) + " --detach");
        host.follow(host.refused("promote " + stack), "abort");
        host.good(release("app:1"));
        awaitEndOfPreDeployCommand();
        host.good("stop " + stack);

        host.follow(host.await("ps " + stack, "is stopped"), "start");
        assertRuns("app:1");
    }

    private void awaitEndOfPreDeployCommand() {
        Await.until(
                "the command has stopped",
                LocalDaemon.LIMIT,
                () -> host.containers(web + "-pre-deploy").isEmpty());
    }

    @Test
    void aStalePlanIsReviewedAgain() throws IOException {
        String deploy = release("app:1");
        String plan = host.follow(
                host.refused(deploy + " --plan 0123456789abcdef"), "diff", deploy.substring("deploy ".length()));
        host.good(deploy + " --plan "
                + Pattern.compile("\\b[0-9a-f]{16}\\b")
                        .matcher(plan)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group());
        assertRuns("app:1");
    }

    @Test
    void aWaitingServiceIsExplained() throws IOException {
        String deploy = web("deploy: {placement: {constraints: [node.labels.disk == ssd]}}");
        assertThat(host.consult(
                        host.refused(deploy + " --allow-pending --timeout 1s"), "status --wait", "--timeout 1s"))
                .contains("exit code 5", "pending", "scheduling constraints not satisfied");
        assertThat(host.follow(
                        host.refused("service update --timeout 1s --env-add A=1 --allow-pending " + web), "service ps"))
                .contains("Pending");
        assertThat(host.follow(host.refused("exec " + web + " true"), "service ps", "SERVICE -> " + web))
                .contains("constraint");
    }

    @Test
    void aMisspelledExecIsCorrected() throws IOException {
        host.good(release("app:1"));
        // Every command of the fake engine exits with code 7 when its input ends.
        assertThat(host.consult(host.refused("exec " + web + " -i cat"), "exec", "OPTIONS -> -i", "COMMAND -> cat"))
                .isEqualTo("exit code 7\n");
        assertThat(host.consult(host.refused("exec " + web + " --"), "exec", "COMMAND -> cat", "exec -> exec -i"))
                .isEqualTo("exit code 7\n");
    }

    @Test
    void aProjectsServiceAndVolumesAreRemoved() throws IOException {
        host.good(host.deployment(
                stack, "services: {web: *app, db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
        host.follow(host.output("rm web"), "service rm");
        Await.until(
                "the service is gone",
                LocalDaemon.LIMIT,
                () -> host.containers(web).isEmpty());
        host.follow(host.refused("rm --volumes --yes"), "rm");
        assertThat(host.volumes.find(stack + "_data")).isEmpty();
    }

    @Test
    void aServiceJoinsAndLeavesANetwork() {
        String network = host.good("network create edge").lines().findFirst().orElseThrow();
        host.good("service create --no-resolve-image --replicas 0 --name alone app:1");
        host.follow(host.refused("network connect edge c1"), "service update", "SERVICE -> alone");
        assertThat(host.good("service inspect alone")).contains(network);
        host.follow(host.refused("network disconnect edge c1"), "service update", "SERVICE -> alone");
        assertThat(host.good("service inspect alone")).doesNotContain(network);
    }

    @Test
    void theWireguardPortMakesWayForAPublishedPort() {
        host.good("service create --no-resolve-image --replicas 0 --name game -p 4788:4788/udp app:1");
        host.unblock("network create --opt encrypted private", "swarm update", "4790");
        host.good("network rm private");
        host.good("service rm game");
    }

    @Test
    void aTakenAddressIsListed() throws IOException {
        String file = """
                services: {%s: {image: 'app:1', x-drain: 0s, networks: {default: {%s}}, deploy: {%s}}}
                networks: {default: {ipam: {config: [{subnet: 10.77.0.0/24}]}}}
                """;
        host.good(host.deployment(stack, file.formatted("old", "", RemedyHost.QUICK)));
        var networks = (ContainerDefinition.Networking.ClusterNetworks)
                host.containers(stack + "_old").getFirst().networking();
        String taken = networks.endpoints().getFirst().address().toString();

        String refusal =
                host.refused(host.deployment(stack, file.formatted("web", "ipv4_address: " + taken, RemedyHost.QUICK)));

        assertThat(host.follow(refusal, "network inspect", stack + "_default")).contains(taken);
    }

    @Test
    void doctorsSettingsAreApplied() {
        host.good("swarm update --log-rotation=false --image-cleanup=false --volume-failover=true");
        String findings = host.output("doctor");
        List<String> options = List.of("--log-rotation", "--image-cleanup", "--volume-failover=false");

        options.forEach(option -> host.follow(findings, "swarm update " + option));

        assertThat(host.output("doctor")).doesNotContain(options);
    }

    @Test
    void aWebhookIsAddedReplacedAndTested() throws IOException {
        try (var receiver = new WebhookReceiver()) {
            String file = host.write("url", receiver.url());
            String added =
                    host.follow(host.refused("notify add team " + receiver.url()), "notify add", "NAME -> team", file);
            host.unblock("notify add team " + file, "notify rm");
            host.follow(added, "notify test");
            assertThat(receiver.accepted).isNotEmpty();

            receiver.status = 404;
            host.good(release("app:1"));
            host.refused(broken("crash"));
            String finding = host.await("doctor", "notify test");
            receiver.status = 204;
            host.follow(finding, "notify test");
            assertThat(host.output("doctor")).doesNotContain("notify test");
            host.good("notify rm team");
        }
    }

    /** Puts an image in the user's engine, and returns the reference that the cluster gives it. */
    private String buildLocally(String name, int seed) throws Exception {
        var image = new RandomImage(seed);
        Path saved = Path.of(host.write("saved/manifest.json", "[{\"Config\":\"config\",\"Layers\":[\"layer\"]}]"));
        Files.write(saved.resolveSibling("layer"), image.content(image.top()));
        Files.write(saved.resolveSibling("config"), image.content(image.config().digest()));
        host.installDocker("""
                case "$2 $3" in
                  "inspect --format={{len"*) echo 1 linux/amd64 ;;
                  inspect*) echo '[{"Id":"sha256:manifest","Descriptor":{}}]' ;;
                  save*) exec tar -C '%s' -c layer config manifest.json ;;
                  *) test "$1" = build ;;
                esac
                """.formatted(host.path("saved")));
        return "stackctl.internal/" + name + "@sha256:" + image.config().digest();
    }

    @Test
    void aMissingImageIsPushed() throws Exception {
        host.unblock(release(buildLocally("missing:1", 1)), "image push", "missing:1");
        assertThat(host.containers(web)).hasSize(2);
    }

    @Test
    void aLocalImageIsPushedWhileItsRegistryIsUnavailable() throws Exception {
        String reference = buildLocally("limited:1", 2);
        String deploy = release("limited:1").replace("never", "always") + " --project";
        host.daemon.engine().rateLimit("limited:1");

        host.follow(host.output(deploy), "image push");

        assertThat(host.good(deploy)).doesNotContain("is not used");
        assertThat(host.good("service inspect " + web)).contains(reference);
    }

    @Test
    void anAmbiguousImageIsRemovedByItsReference() throws Exception {
        String reference = buildLocally("twin:1", 3);
        host.good("image push twin:1 twin:2");
        String refusal = host.refused("image rm " + reference.substring(reference.indexOf("sha256:")));

        assertThat(host.follow(refusal, "image ls").lines()).contains(reference);

        host.good("image rm " + reference);
        assertThat(host.good("image ls -q")).contains("twin:2").doesNotContain("twin:1");
    }

    @Test
    void aBoundDirectoryThatBecameAFileLosesItsVolume() throws IOException {
        String deploy = web("volumes: [./state:/state]") + " --project";
        host.good(deploy);
        host.write(stack + "/state", "now a file");
        String refusal = host.refused(deploy);
        assertThat(refusal).contains("remove the stack");

        host.good("rm " + stack);
        host.follow(refusal, "volume rm", host.good("volume ls -q --filter name=" + stack + "_"));

        host.good(deploy);
    }

    @Test
    void aVolumeThatHidesPartOfABoundDirectoryIsRemoved() throws IOException {
        host.good(web("volumes: [./state:/state, ./state/inner:/inner]") + " --project");
        host.good("rm " + stack);
        String deploy = web("volumes: [./state:/state]") + " --project";
        String warning = host.good(deploy);

        host.good("rm " + stack);
        host.follow(warning, "volume rm");

        assertThat(host.good(deploy)).doesNotContain("hides");
        assertThat(host.containers(web).getFirst().mounts()).hasSize(1);
    }

    @Test
    void aDirectoryThatIsTooLargeToUploadIsImported() throws IOException {
        try (var file = new RandomAccessFile(host.write(stack + "/media/film", ""), "rw")) {
            file.setLength(64L << 30);
        }
        String refusal = host.refused(web("volumes: ['./media:/media:ro']") + " --project");
        host.write("rows", "imported");
        Commands.require(List.of("tar", "-C", host.path(""), "-cf", host.path("media.tar"), "rows"));

        host.good(web("volumes: [{type: bind, source: ./media, target: /media, x-bind: data}]") + " --project");
        host.follow(
                refusal,
                "volume import",
                host.good("volume ls -q --filter name=" + stack + "_"),
                host.path("media.tar"));

        assertThat(host.dataOf(web)).isEqualTo("imported");
    }

    @Test
    void aDeployAppliesWhatAConversionOrExportCannot() throws IOException {
        String deploy = web("privileged: true");
        String arguments = deploy.substring("deploy ".length());
        host.follow(host.good(deploy.replace("deploy --resolve-image never", "convert")), "deploy", arguments);
        assertThat(host.good("export " + stack)).contains("privileged: true");

        host.good(web("deploy: {replicas: 0}, post_start: [{command: [warm-up]}]") + " --project");
        CliRun exported = CliRun.with(host.environment, "export", stack);
        host.good("rm " + stack);
        host.write(stack + "/compose.yml", exported.out());
        host.follow(exported.err(), "deploy --project", arguments);
        assertThat(host.good("export " + stack)).contains("warm-up");
    }

    @Test
    void errorsInFilesAndCommandLinesAreListed() throws IOException {
        String deploy = web(
                IntStream.range(99, 200).mapToObj(key -> "key" + key + ": 1").collect(Collectors.joining(", ")));
        assertThat(host.consult(host.refused(deploy), "validate", "-c " + host.path(stack + "/compose.yml")))
                .contains("key199");

        host.write(stack + "/compose.yml", "name: [");
        assertThat(host.consult(host.refused("ps"), "validate")).contains("compose.yml:1");
        assertThat(host.follow(host.refused("explain zzzzzzzz"), "explain")).contains("unknown-key");
        assertThat(host.follow(host.good("ps --help"), "--help")).contains("--context");
    }

    @Test
    void aRestartFollowsTheEndOfACanary() throws IOException {
        host.good(release("app:1"));
        for (String decision : List.of("abort", "promote")) {
            host.good(release("app:2") + " --canary 1");
            host.unblock("restart " + web, decision);
        }
        assertRuns("app:2");
    }

    @Test
    void aServiceOfAProjectIsDeployedAlone() throws IOException {
        String file = """
                services:
                  web: {<<: *app, volumes: [data:/data], profiles: [%s]}
                  db: {<<: *app, volumes: [data:/data], profiles: [%s]}
                volumes: {data: {}}
                """;
        host.deployment(stack, file.formatted("", "inactive"));
        host.follow(host.refused("deploy --project web"), "deploy --project --service", "--resolve-image never");
        assertThat(host.containers(web)).hasSize(1);

        host.unblock(host.deployment(stack, file.formatted("inactive", "")) + " --project --service db", "service rm");
        assertThat(host.containers(stack + "_db")).hasSize(1);

        String ambiguous = host.refused("deploy --project db");
        host.environment.put("COMPOSE_PROJECT_NAME", "db");
        host.follow(
                ambiguous.substring(ambiguous.indexOf("COMPOSE_PROJECT_NAME=db")), "deploy", "--resolve-image never");
        assertThat(host.containers("db_db")).hasSize(1);
        host.good("rm db");
    }

    @Test
    void doctorLeadsToTheCauseOfAFailedTask() throws IOException {
        host.good(web(
                        "image: unstartable, deploy: {update_config: {failure_action: continue}, restart_policy: {delay: 10ms}}")
                + " --detach");
        assertThat(host.follow(host.await("doctor", "--no-trunc " + web), "service ps"))
                .contains("no such entrypoint");
    }

    @Test
    void anInterruptedRemovalIsAwaitedAgain() throws Exception {
        host.good(release("app:1"));
        String notice;
        host.daemon.engine().refuseStops(true);
        try {
            notice = host.interrupt("rm " + stack, "waiting up to");
            assertThat(host.consult(notice, "rm", "--timeout 1s")).contains("is still being removed");
        } finally {
            host.daemon.engine().refuseStops(false);
        }
        host.follow(notice, "rm");
        assertThat(host.containers(web)).isEmpty();
    }

    @Test
    void theVolumeOfAnUnfinishedImportIsListed() throws IOException {
        String data = stack + "_data";
        host.volumes.write(data, "complete");
        host.good(host.deployment(stack, "services: {web: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
        host.write("rows", "x".repeat(100_000));
        Commands.require(List.of("tar", "-C", host.path(""), "-cf", host.path("cut.tar"), "rows"));
        Commands.require(List.of("truncate", "-s", "50000", host.path("cut.tar")));
        String failure = host.refused("volume import --replace " + data + " " + host.path("cut.tar"));
        assertThat(host.dataOf(web)).isEqualTo("complete");
        assertThat(host.follow(failure, "volume ls")).contains(data).doesNotContain("incomplete");
    }

    @Test
    void aRunInAnUnreadableProjectLeadsToTheError() throws IOException {
        host.write(stack + "/compose.yml", "name: [");
        assertThat(host.consult(host.refused("run web true"), "validate --project"))
                .contains("compose.yml:1");
    }

    @Test
    void doctorsSummaryLeadsToEveryCheck() {
        String summary = CliRun.onTerminal(host.environment, "doctor").out().replaceAll("\\s+", " ");
        assertThat(summary).doesNotContain("version 28");
        assertThat(host.consult(summary, "doctor -o")).contains("version 28");
    }

    @Test
    void aDoctorThatCannotConnectIsRunOnTheHost() {
        String certificate = host.path("doctor.pem");
        host.good("swarm client create doctor --role admin -o " + certificate);
        String finding = host.refused(
                "--host tcp://127.0.0.1:" + FreePorts.next() + " --certificate " + certificate + " doctor");
        assertThat(host.consult(finding, "doctor")).contains("version 28");
    }

    @Test
    void theDashboardLeadsToItsUrlAndToTheFirstDeploy() throws Exception {
        release("app:1");
        host.interrupt("dashboard --port " + FreePorts.next(), "http://127.0.0.1", printed -> {
            URI url = URI.create(printed.lines()
                    .filter(line -> line.startsWith("http://"))
                    .findFirst()
                    .orElseThrow());
            assertThat(get(url.resolve("/"))).contains("Open the URL that stackctl dashboard printed");
            assertThat(get(url)).contains("<html");
            host.follow(
                    get(url.resolve("views/overview.js")),
                    "deploy",
                    "app.yml app -> " + host.path(stack + "/compose.yml") + " " + stack);
        });
        assertRuns("app:1");
    }

    private static String get(URI url) throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(url)
                                    .timeout(LocalDaemon.LIMIT)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @ParameterizedTest
    @CsvSource({"deploy, pause", "deploy, rollback", "service, pause"})
    void theLastServingTaskIsReplacedOnRequest(String command, String action) throws IOException {
        String settings = "image: 'app:%d', environment: ['CRASH_IF_2={{.Task.Slot}}'], deploy: {replicas: %d, "
                + RemedyHost.QUICK.replace("update_config: {", "update_config: {failure_action: " + action + ", ")
                + "}";
        // A rollback would remove the crashing replica.
        host.good(web(settings.formatted(1, 1).replace("failure_action: rollback", "failure_action: pause")));
        host.good("service scale -d " + web + "=2");
        host.await("doctor", "times in a row");
        boolean deploy = command.equals("deploy");
        String update =
                deploy ? web(settings.formatted(2, 2)) : "service update --no-resolve-image --image app:2 " + web;
        String override = deploy ? " --on-failure keep" : " --update-failure-action continue";
        String running = "service ps --format {{.Name}},{{.Image}},{{.CurrentState}} " + web;

        assertThat(host.refused(update)).contains("last serving task of " + web + " was kept", override);
        assertThat(host.good(running)).contains(".1,app:1,Running");
        host.good(update + override + " --detach");
        host.await(running, ".1,app:2,Running");
    }

    @Test
    void theHistoryShowsWhetherAnInterruptedDeployWasAccepted() throws Exception {
        host.good(release("app:1") + " -m first");
        var asked = new CompletableFuture<Boolean>();
        var response = new CompletableFuture<Boolean>();
        host.daemon.engine().onLookUp(() -> {
            asked.complete(true);
            response.join();
        });
        String deploy = release("app:2").replace("never", "always") + " -m interrupted";
        String notice;
        try {
            notice = host.interrupt(
                    deploy, "", _ -> Await.until("the manager has the request", LocalDaemon.LIMIT, asked::isDone));
            assertThat(host.follow(notice, "history")).contains("first").doesNotContain("interrupted");
            assertRuns("app:1");
        } finally {
            response.complete(true);
        }
        host.good(deploy);
        assertThat(host.follow(notice, "history")).containsOnlyOnce("interrupted");
    }

    @Test
    void anImageWhoseLayersAreLostIsBuiltAgain() throws Exception {
        buildLocally("lost:1", 5);
        host.write(stack + "/Dockerfile", "FROM scratch");
        String settings = "image: 'lost:1', build: ., deploy: {replicas: %d, " + RemedyHost.QUICK + "}";
        host.good(web(settings.formatted(0)) + " --build");
        Files.delete(host.daemon.data().resolve("images").resolve(new RandomImage(5).top()));
        host.good("service scale -d " + web + "=1");
        String error = host.await("ps --no-trunc " + stack, "no manager has its layers");
        host.follow(error, "deploy --build", web(settings.formatted(1)).substring("deploy ".length()));
        assertThat(host.containers(web)).hasSize(1);
    }

    @Test
    void largeFilesWhoseLayersAreLostAreUploadedAgain() throws IOException {
        var noise = new byte[8 << 20];
        new Random(1).nextBytes(noise);
        Files.write(Path.of(host.write(stack + "/site/video", "")), noise);
        String settings = "volumes: ['./site:/site:ro'], deploy: {replicas: %d, " + RemedyHost.QUICK + "}";
        host.good(web(settings.formatted(0)) + " --project");
        Commands.require(List.of(
                "find",
                host.path("data/images"),
                "-type",
                "f",
                "-newer",
                host.path(stack + "/compose.yml"),
                "-delete"));
        host.good("service scale -d " + web + "=1");
        String error = host.await("ps --no-trunc " + stack, "no manager has its layers");
        host.follow(error, "deploy --project", web(settings.formatted(1)).substring("deploy ".length()));
        assertThat(host.containers(web).getFirst().files().getFirst().source().resolve("video"))
                .hasSize(noise.length);
    }
}
