package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a project beside Compose and the programs that expect Compose's containers. */
@Tag("clients")
class ComposeToolsTest {
    @TempDir
    static Path root;

    private static ClusterRunner runner;

    @BeforeAll
    static void start() throws IOException {
        Lab lab = Lab.start(1);
        Host host = lab.hosts().getFirst();
        runner = ClusterRunner.on(lab, host, root);
        ProgramImages.loadServers(host);
    }

    @AfterAll
    static void stop() {
        runner.cluster().close();
    }

    @Test
    void postgresMovesFromComposeAndIsStoppedForACopy() throws IOException {
        Path project = project("ledger", """
                services:
                  db:
                    image: test/postgres:1
                    container_name: ledger-postgres
                    stop_signal: SIGINT
                    environment: {POSTGRES_PASSWORD: example}
                    volumes: ["data:/var/lib/postgresql/data"]
                    configs: [{source: schema, target: /docker-entrypoint-initdb.d/init.sql}]
                    healthcheck: {test: pg_isready --host 127.0.0.1, interval: 1s, retries: 120}
                volumes: {data: {}}
                configs: {schema: {content: "CREATE TABLE notes (text text);"}}
                """);

        good(
                project,
                "docker compose up --wait; docker exec ledger-postgres psql -U postgres -c \"INSERT INTO notes VALUES ('kept')\"");
        CliRun refused = runner.script(project, "up");
        assertThat(refused.code()).as(refused.all()).isNotZero();
        assertThat(refused.all()).contains("ledger_data", "docker stop ledger-postgres");

        good(project, "docker stop ledger-postgres; up");
        String select = " exec ledger-postgres psql -U postgres -tAc 'SELECT * FROM notes'";
        assertThat(good(project, "tool" + select)).isEqualTo("kept");
        assertThat(good(project, "tool logs ledger-postgres 2>&1")).contains("ready to accept connections");
        String id = good(project, "api inspect -f '{{.Id}}' ledger-postgres");

        for (String socket : List.of("api", "docker")) {
            good(project, socket + " stop " + id);
            await(project, "tool status ledger", socket.equals("api") ? "stopped by unix:0" : "stopped by a client");
            assertThat(good(project, "docker ps -q -f volume=ledger_data")).isEmpty();
            assertThat(good(project, "api cp ledger-postgres:/var/lib/postgresql/data - | tar t"))
                    .contains("PG_VERSION")
                    .doesNotContain("postmaster.pid");
            good(project, socket + " start " + id + "; " + socket + " restart " + id);
            await(project, "api" + select, "kept");
            await(project, "tool status ledger && echo fine", "fine");
            assertThat(good(project, "docker ps -q --no-trunc -f volume=ledger_data"))
                    .isEqualTo(id);
        }

        good(project, "api stop ledger-postgres");
        await(project, "tool status ledger", "stopped by");
        assertThat(good(project, "up; api start " + id + " >&2; api" + select)).isEqualTo("kept");
        assertThat(good(project, "docker ps -q -f volume=ledger_data")).hasLineCount(1);

        good(project, "api kill ledger-postgres");
        await(project, "tool ps ledger", "Failed");
        good(project, "api start ledger-postgres");
        await(project, "api" + select, "kept");

        assertThat(good(
                        project,
                        "tool rm --yes ledger >&2; docker compose up --wait; docker" + select
                                + "; docker compose down"))
                .isEqualTo("kept");
    }

    @Test
    void rabbitMqKeepsADurableQueueAcrossACrash() throws IOException {
        Path project = project("queue", """
                services:
                  broker: {image: "test/rabbitmq:1", restart: always, volumes: ["data:/var/lib/rabbitmq"]}
                volumes: {data: {}}
                """);
        good(project, "up");
        await(project, "api logs queue-broker-1", "completed with");
        good(
                project,
                "api exec queue-broker-1 rabbitmqctl eval 'rabbit_amqqueue:declare({resource, <<\"/\">>, queue, <<\"orders\">>}, true, false, [], none, <<>>), mnesia:sync_log().'");

        good(project, "api kill queue-broker-1");

        await(project, "api exec queue-broker-1 rabbitmqctl list_queues", "orders");
        good(project, "tool rm --yes queue");
    }

    @Test
    void traefikServesEveryReplicaAndNoOneOffContainer() throws IOException {
        Path project = project("site", """
                services:
                  proxy:
                    image: test/traefik:1
                    command: [--providers.docker.exposedByDefault=false, "--entryPoints.web.address=:80", --global.checkNewVersion=false, --global.sendAnonymousUsage=false]
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
                  web:
                    image: %s
                    expose: [80]
                    labels: [traefik.enable=true, "traefik.http.routers.site.rule=PathPrefix(`/`)"]
                    deploy: {replicas: 2}
                """.formatted(TestImages.ECHO));
        good(project, "up");
        await(project, "api exec site-web-1 wget -qO- proxy", "site-web-2");

        // Lasts longer than Traefik needs to notice the container that sends the requests.
        String replies =
                good(project, "tool run web sh -c 'for i in $(seq 50); do wget -qO- proxy 2>&1; usleep 100000; done'");

        assertThat(replies.lines()).hasSize(50).containsOnly("site-web-1", "site-web-2");
    }

    @Test
    void aToolFindsItselfAndFollowsAnEndedContainerThatItStarts() throws IOException {
        Path project = project("chores", """
                services:
                  tool: {image: "%1$s", volumes: ["/var/run/docker.sock:/var/run/docker.sock"]}
                  job: {image: "%1$s", container_name: nightly}
                """.formatted(TestImages.IDLE));
        good(project, "up");

        String hostname = good(project, "api inspect -f '{{.Config.Hostname}}' chores-tool-1");
        assertThat(good(project, "api inspect -f '{{.Id}}' chores-tool-1")).startsWith(hostname);
        good(project, "api rm $(api create --volumes-from nightly:ro " + TestImages.IDLE + ")");

        // Ofelia starts the container by its ID, and polls that ID until the run has ended.
        String id = good(project, "api inspect -f '{{.Id}}' nightly");
        good(project, "api kill " + id);
        await(project, "tool ps chores", "Failed");
        assertThat(good(project, "api start " + id + " >&2; api inspect -f '{{.State.Running}}' " + id))
                .isEqualTo("true");
        good(project, "tool rm --yes chores");
    }

    @Test
    void anotherRepositoryCannotTakeOverAProjectOfTheSameName() throws IOException {
        String file = "services: {%s: {image: '" + TestImages.IDLE + "', restart: always}}";
        String upFrom = "git init -q; git remote add origin https://example.com/%s.git; up";
        good(project("one/docker", file.formatted("mailer")), upFrom.formatted("one"));

        assertThat(runner.script(project("copy/docker", file.formatted("mailer")), "up")
                        .all())
                .contains("nothing to change")
                .doesNotContain("WARNING");
        assertThat(runner.script(project("two/docker", file.formatted("sender")), upFrom.formatted("two"))
                        .all())
                .contains("still deployed: docker_mailer");
        assertThat(runner.script(
                                project("three/docker", file.formatted("mailer").replace("always", "on-failure")),
                                upFrom.formatted("three"))
                        .all())
                .contains("would take over docker_mailer", "--accept takeover:example.com/one");
    }

    private static Path project(String name, String file) throws IOException {
        Path project = Files.createDirectories(root.resolve(name));
        Files.writeString(project.resolve("compose.yaml"), file);
        return project;
    }

    private static void await(Path project, String script, String expected) {
        var last = new AtomicReference<>("");
        try {
            Await.until(
                    script + " prints " + expected,
                    LabCluster.LIMIT,
                    () -> last.updateAndGet(_ -> runner.script(project, script).all())
                            .contains(expected));
        } catch (AssertionError timeout) {
            throw new AssertionError(timeout.getMessage() + ", not: " + last.get(), timeout);
        }
    }

    private static String good(Path project, String script) {
        return runner.output(project, script);
    }
}
