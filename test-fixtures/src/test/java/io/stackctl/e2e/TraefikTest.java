package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.spec.Defaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Real Traefik on a manager and a worker, deployed from {@code samples/traefik} as {@code docs/guides/https.md} describes.
 * Clients and the ACME server connect to the worker, so every request also crosses the routing mesh.
 */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TraefikTest {
    private static final Path SAMPLES = Path.of("..", "samples", "traefik").toAbsolutePath();
    private static final String WHOAMI = "whoami.example.com";
    private static final String OK = "200";

    /** A backend that finishes its open requests when it is stopped, and that serves only once it listens. */
    private static final String BACKEND = """
                image: test/polite:1
                healthcheck: {test: "wget -q -O /dev/null http://127.0.0.1/", interval: 1s, timeout: 10s, start_period: 1m}
            """;

    private LabCluster cluster;
    private Member manager;
    private String entry;
    private AcmeServer acme;

    @BeforeAll
    void start() throws IOException, InterruptedException {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        entry = cluster.member(2).host().address();
        acme = AcmeServer.start(cluster.lab().fabric(), manager.host().directory(), entry);
        manager.good("network", "create", "--driver", "overlay", "traefik-public");

        // Tests have no registry, so the program is mounted into a local image.
        var local = manager.write(
                "local.yml",
                """
                version: "3.8"
                services:
                  traefik:
                    image: test/idle:1
                    entrypoint: [/traefik]
                    environment: {LEGO_CA_CERTIFICATES: /pebble.pem}
                    volumes: ["%s:/traefik:ro", "%s:/pebble.pem:ro", "%3$s:%3$s:ro"]
                  whoami:
                """.formatted(ClientPrograms.traefik(), acme.certificate(), ClientPrograms.loader()) + BACKEND);
        // Traefik orders a certificate within a second of its start and does not retry a failed challenge, so the route
        // is enabled only when the worker forwards port 80.
        var unrouted = manager.write("unrouted.yml", """
                version: "3.8"
                services:
                  whoami:
                    deploy: {labels: [traefik.enable=false]}
                """);
        var deploy = new ProcessBuilder(
                        Member.STACKCTL.toString(),
                        "--host",
                        "unix://" + manager.socket(),
                        "deploy",
                        "--timeout",
                        "2m",
                        "--resolve-image",
                        "never",
                        "-c",
                        SAMPLES.resolve("https.yml").toString(),
                        "-c",
                        local.toString(),
                        "-c",
                        unrouted.toString(),
                        "traefik")
                .redirectErrorStream(true);
        deploy.environment()
                .putAll(Map.of("DOMAIN", WHOAMI, "EMAIL", "admin@example.com", "ACME_SERVER", AcmeServer.DIRECTORY));
        var process = deploy.start();
        var output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        Await.until(
                "the worker forwards port 80",
                LabCluster.LIMIT,
                () -> outside(curl(WHOAMI, 80) + " -w '%{http_code}' http://" + WHOAMI + "/")
                        .equals("301"));
        manager.good("service", "update", "--label-add", "traefik.enable=true", "traefik_whoami");
        awaitRoute(WHOAMI);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void itRoutesByLabelsWithACertificateThatOutlivesItsTask() {
        assertThat(cluster.runningByHost(manager, "traefik")).hasSize(2);
        assertThat(outside(curl(WHOAMI, 80) + " -w '%{redirect_url}' http://" + WHOAMI + "/"))
                .isEqualTo("https://" + WHOAMI + "/");
        assertThat(outside(https("other.example.com") + " --insecure")).isEqualTo("404");
        var serial = serial();
        assertThat(serial).startsWith("serial=");

        manager.good("service", "update", "--force", "traefik_traefik");

        awaitRoute(WHOAMI);
        assertThat(serial()).isEqualTo(serial);
    }

    @Test
    void aRollingUpdateLosesNoRequestWithLbswarm() throws IOException {
        assertThat(statusesWhileUpdating(WHOAMI, "traefik_whoami")).containsOnly(OK);
    }

    @Test
    void itFindsNewServicesAfterTheDaemonIsKilled() {
        var traefik = LabTask.of(manager, "traefik_traefik");
        manager.daemon().kill();
        assertThat(outside(https(WHOAMI))).isEqualTo(OK);
        manager.startDaemon();
        manager.awaitDaemon();
        cluster.awaitWhole();

        deployBackend("late", true, "1s");

        awaitRoute("late.example.com");
        assertThat(LabTask.of(manager, "traefik_traefik")).isEqualTo(traefik);
        manager.good("rm", "late");
    }

    @Test
    void withoutLbswarmTheDefaultDrainLosesNoRequest() throws IOException {
        deployBackend("drained", false, Defaults.DRAIN.toSeconds() + "s");
        awaitRoute("drained.example.com");

        assertThat(statusesWhileUpdating("drained.example.com", "drained_web")).containsOnly(OK);
        manager.good("service", "rm", "drained_web");
    }

    /** Why a short drain fails requests. A second Traefik, from the HTTP sample, polls too rarely to notice the update. */
    @Test
    void withoutLbswarmItUsesStoppedTasksUntilItsNextPoll() throws IOException {
        var sample = Files.readString(SAMPLES.resolve("docker-compose.yml"))
                .replace("80:80", "8080:80")
                .replace("whoami.", "vip.")
                .replace("- --entryPoints.web.", "- --providers.swarm.refreshSeconds=3600\n      - --entryPoints.web.");
        var files = List.of(
                "-c",
                manager.write("slow.yml", sample).toString(),
                "-c",
                manager.host().directory().resolve("local.yml").toString());
        cluster.deployed(manager, "direct", backend("direct", "traefik.swarm.lbswarm=false", "2s"));
        manager.good(Stream.of(List.of("deploy", "--resolve-image", "never"), files, List.of("slow"))
                .flatMap(List::stream)
                .toArray(String[]::new));
        Supplier<List<String>> statuses = () -> Stream.of("vip.example.com", "direct.example.com")
                .map(host -> outside(curl(host, 8080) + " -m 3 -w '%{http_code}' http://" + host + ":8080/"))
                .toList();
        Runnable poll = () -> {
            manager.good("service", "update", "--force", "--update-monitor", "1s", "slow_traefik");
            Await.until(
                    "both routes work", LabCluster.LIMIT, () -> statuses.get().equals(List.of(OK, OK)));
        };
        poll.run();

        update("slow_whoami");
        update("direct_web");

        assertThat(statuses.get())
                .satisfiesExactly(
                        virtualIp -> assertThat(virtualIp).isEqualTo(OK),
                        taskAddress -> assertThat(taskAddress).isNotEqualTo(OK));
        poll.run();
        manager.good("rm", "slow", "direct");
    }

    /** The engine reports the app as unhealthy from the pause until its next check, which here never ends. */
    @Test
    void aBackupsPauseDoesNotTakeASiteOutOfTheDockerProvider() throws Exception {
        var repository = manager.host().directory().resolve("repository");
        var passphrase = "a long enough passphrase";
        TestRepository.createForCluster(repository, passphrase);
        manager.good(
                "backup",
                "repository",
                "add",
                "--passphrase-file=" + manager.write("passphrase", passphrase),
                "local",
                repository.toString());
        cluster.deployed(
                manager, "paused", """
services:
  traefik:
    image: test/idle:1
    entrypoint: [/traefik, --providers.docker.exposedByDefault=false, "--entryPoints.web.address=:80"]
    ports: ["8081:80"]
    volumes: ["%s:/traefik:ro", "%2$s:%2$s:ro", /var/run/docker.sock:/var/run/docker.sock]
    deploy: &manager {placement: {constraints: [node.role==manager]}, update_config: {monitor: 1s}}
  app:
    image: %3$s
    command: [sh, -c, "httpd -h /data; while :; do echo >> /data/index.html; usleep 50000; done"]
    healthcheck: {test: "mkdir /checked || sleep 999", interval: 1s, timeout: 20m}
    labels: [traefik.enable=true, "traefik.http.routers.app.rule=Host(`app.example.com`)",
      traefik.http.services.app.loadbalancer.server.port=80]
    volumes: [data:/data]
    stop_grace_period: 1s
    deploy: *manager
volumes: {data: {}}
""".formatted(ClientPrograms.traefik(), ClientPrograms.loader(), TestImages.BOX));
        var request = curl("app.example.com", 8081) + " -w '%{http_code}' http://app.example.com:8081/";
        Await.until(
                "the site responds", LabCluster.LIMIT, () -> outside(request).equals(OK));

        manager.good("backup", "now", "paused");

        assertThat(appStatus(manager.host().engine().address(), "unhealthy")).hasSize(1);
        var api = "unix://" + manager.socket().resolveSibling("docker.sock");
        assertThat(appStatus(api, "unhealthy")).isEmpty();
        assertThat(appStatus(api, "healthy")).singleElement().asString().endsWith("(healthy)");
        manager.good("service", "update", "--force", "paused_traefik");
        Await.until(
                "Traefik has read the containers again",
                LabCluster.LIMIT,
                () -> outside(request).equals(OK));
        manager.good("rm", "paused");
    }

    private static List<String> appStatus(String host, String health) {
        return Commands.output(
                "docker", "-H", host, "ps", "-f", "name=paused_app", "-f", "health=" + health, "--format={{.Status}}");
    }

    private void deployBackend(String name, boolean lbswarm, String drain) {
        var router = "traefik.http.routers." + name;
        cluster.deployed(
                manager,
                name,
                backend(name, "traefik.swarm.lbswarm=" + lbswarm + ", " + router + ".tls.certResolver=le", drain));
    }

    private static String backend(String name, String labels, String drain) {
        return "services:\n  web:\n" + BACKEND + """
                    networks: [traefik-public]
                    x-drain: %3$s
                    deploy:
                      replicas: 2
                      update_config: {order: start-first, parallelism: 0, monitor: 1s}
                      labels: [traefik.enable=true, "traefik.http.routers.%1$s.rule=Host(`%1$s.example.com`)",
                        traefik.http.services.%1$s.loadbalancer.server.port=80, %2$s]
                networks:
                  traefik-public: {external: true}
                """.formatted(name, labels, drain);
    }

    /** Replaces the service's tasks and waits until the old containers have stopped. */
    private void update(String service) {
        var old = containers(service);
        manager.good(
                "service",
                "update",
                "--no-resolve-image",
                "--update-monitor",
                "1s",
                "--image",
                TestImages.POLITE_2,
                service);
        Await.until(
                "the old tasks have stopped", LabCluster.LIMIT, () -> Collections.disjoint(old, containers(service)));
    }

    private List<String> containers(String service) {
        return cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .filter(container -> container.getLabels().containsValue(service))
                .map(container -> container.getId())
                .toList();
    }

    /** Sends requests back to back from before an update until after it, and returns their status codes. */
    private List<String> statusesWhileUpdating(String host, String service) throws IOException {
        var statuses = Files.createTempFile(manager.host().directory(), "statuses", "");
        var stop = Path.of(statuses + ".stop");
        var load = cluster.lab()
                .fabric()
                .startOutside("until [ -e " + stop + " ]; do echo $(" + https(host) + "); done > " + statuses);
        try {
            awaitMore(statuses);
            update(service);
            awaitMore(statuses);
        } finally {
            Files.createFile(stop);
        }
        Await.until("the load has ended", LabCluster.LIMIT, () -> !load.isAlive());
        return Files.readAllLines(statuses);
    }

    private static void awaitMore(Path statuses) {
        long wanted = statuses.toFile().length() + 20L * (OK + "\n").length();
        Await.until(
                "20 more responses", LabCluster.LIMIT, () -> statuses.toFile().length() >= wanted);
    }

    /** Waits for a response with a certificate for that name from the ACME server. */
    private void awaitRoute(String host) {
        try {
            Await.until(
                    "https://" + host + " responds",
                    LabCluster.LIMIT,
                    () -> outside(https(host)).equals(OK));
        } catch (AssertionError late) {
            throw new AssertionError(
                    manager.run("service", "logs", "--tail", "20", "traefik_traefik")
                            .all(),
                    late);
        }
    }

    private String serial() {
        return outside(
                "%1$s s_client -connect %2$s:443 -servername %3$s </dev/null 2>/dev/null | %1$s x509 -noout -serial"
                        .formatted(Commands.path("openssl", "openssl"), entry, WHOAMI));
    }

    /** A command that prints the status code, or 000 without a response or a valid certificate. */
    private String https(String host) {
        return curl(host, 443) + " --cacert " + acme.root() + " -w '%{http_code}' https://" + host + "/";
    }

    private String curl(String host, int port) {
        return "%s -s --noproxy '*' -m 10 -o /dev/null --resolve %s:%d:%s"
                .formatted(Commands.path("curl", "curl"), host, port, entry);
    }

    private String outside(String line) {
        return String.join("\n", cluster.lab().fabric().outside(line));
    }
}
