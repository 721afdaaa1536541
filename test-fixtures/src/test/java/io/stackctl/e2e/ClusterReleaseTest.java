package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.engine.TestRegistry;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The releases of an application with PostgreSQL, migrations and a private image, on three nodes. */
@Tag("cluster")
class ClusterReleaseTest {
    private static final String POSTGRES = "test/postgres:1";

    /** The application starts only if its release's migration has run. */
    private static String stack(String image, int release, String migration) {
        return """
            x-client: &client
              PATH: /bin:/postgres/bin
              PGHOST: db
              PGUSER: postgres
            services:
              db:
                image: %1$s
                environment: {PATH: "/bin:/postgres/bin", PGDATA: /data/pg}
                command:
                  - sh
                  - -ec
                  - |
                    echo postgres:x:999:999::/:/bin/sh >> /etc/passwd; echo postgres:x:999: >> /etc/group
                    mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                    [ -f $$PGDATA/PG_VERSION ] || su postgres -c 'initdb --no-sync && echo "host all all all trust" >> $$PGDATA/pg_hba.conf'
                    exec su postgres -c 'exec postgres -h "*"'
                stop_signal: SIGINT
                volumes: [data:/data]
                healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 1s, retries: 120}
                deploy:
                  placement: {constraints: [node.hostname == host1]}
                  update_config: {monitor: 1s}
              web:
                image: %1$s
                init: true
                depends_on: [db]
                environment: {<<: *client, RELEASE: "%2$s"}
                x-pre-deploy: [psql, -v, ON_ERROR_STOP=1, -c, "%3$s"]
                command: [sh, -ec, "psql -c 'select * from release_%2$s'; exec sleep 100000"]
                deploy:
                  replicas: 3
                  placement: {constraints: [node.hostname != host1]}
                  update_config: {monitor: 3s}
                  rollback_config: {monitor: 1s}
            volumes: {data: {}}
            """.formatted(image, release, migration);
    }

    @TempDir
    private Path directory;

    private Member manager;
    private Path dockerConfig;
    private String image;

    private LabCluster cluster;
    private TestRegistry registry;

    @BeforeEach
    void start() throws IOException {
        cluster = LabCluster.found(1, 2);
        registry = TestRegistry.start(directory, "deployer", UUID.randomUUID().toString());
        manager = cluster.member(1);
        dockerConfig = registry.logIn(directory.resolve("docker"));
        image = pushPostgres();
    }

    @AfterEach
    void stop() {
        cluster.close();
        registry.close();
    }

    @Test
    void firstDeployCanaryPromoteAndFailedReleases() {

        exitsWith(0, deploy(1, "create table release_1 (id int); insert into release_1 values (42)"));
        assertThat(releases()).containsExactly("1", "1", "1");

        exitsWith(0, deploy(2, "create table release_2 (id int)", "--canary", "1"));
        assertThat(releases()).containsExactly("1", "1", "2");
        manager.good("service", "scale", "--detach", "shop_web=2");
        manager.good("promote", "shop");
        assertThat(releases()).containsExactly("2", "2");

        var badMigration = deploy(3, "create tabel release_3 (id int)");
        exitsWith(3, badMigration);
        assertThat(badMigration.all())
                .contains("syntax error", "failed and was rolled back", "Cause:    web-pre-deploy ")
                .containsPattern("web 2 of 2, on \\S+\n +db 1 of 1, on \\S+ \\(revision 2\\)");
        assertThat(releases()).containsExactly("2", "2");

        exitsWith(3, deploy(4, "select 'the table is missing'"));
        assertThat(releases()).containsExactly("2", "2", "2");
        assertThat(manager.good("run", "shop_web", "psql", "-Atc", "select id from release_1"))
                .isEqualTo("42\n");

        manager.good("rm", "shop");
        assertThat(manager.good("service", "ls", "-q")).isEmpty();
    }

    /** Each host reaches the same registry on its own loopback interface. The workers do not have the image. */
    private String pushPostgres() {
        for (var host : cluster.lab().hosts()) {
            host.start(
                    TestRegistry.command(directory), Map.of(), host.directory().resolve("registry.log"));
        }
        DebianImage.load(
                manager.host(),
                POSTGRES,
                PackageLayer.with("postgresql"),
                """
                cp -aL --parents /usr/lib/postgresql/*/bin /usr/lib/postgresql/*/lib/*.so /usr/share/postgresql /image
                ln -s /usr/lib/postgresql/* /image/postgres
                """,
                "/usr/lib/postgresql/*/bin/postgres",
                "/usr/lib/postgresql/*/bin/psql");
        return registry.push(manager.host().engine().client(), POSTGRES);
    }

    private CliRun deploy(int release, String migration, String... flags) {
        var file = manager.write("shop.yml", stack(image, release, migration));
        var arguments = new ArrayList<>(List.of(
                "deploy",
                "--with-registry-auth",
                "--on-failure",
                "rollback",
                "--timeout",
                "3m",
                "-c",
                file.toString()));
        arguments.addAll(List.of(flags));
        arguments.add("shop");
        return CliRun.loggedIn(manager.socket(), dockerConfig, arguments.toArray(String[]::new));
    }

    private static void exitsWith(int code, CliRun run) {
        assertThat(run.code()).as(run.all()).isEqualTo(code);
    }

    /** The release that each running application container reports. */
    private List<String> releases() {
        return manager.good(
                        "ps",
                        "--filter",
                        "name=shop_web.",
                        "--filter",
                        "desired-state=running",
                        "--no-trunc",
                        "--format",
                        "{{.ID}}",
                        "shop")
                .lines()
                .map(task ->
                        manager.good("exec", task, "sh", "-c", "echo $RELEASE").strip())
                .sorted()
                .toList();
    }
}
