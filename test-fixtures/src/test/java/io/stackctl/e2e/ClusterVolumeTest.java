package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.PackageLayer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL with a named volume and no constraint on its node, on one manager and two workers. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterVolumeTest {
    private static final String IMAGE = "test/postgres:1";

    /** What the official image's entry point does. */
    private static final String SERVER = """
                image: %s
                command:
                  - sh
                  - -ec
                  - |
                    echo postgres:x:999:999::/:/bin/sh >> /etc/passwd; echo postgres:x:999: >> /etc/group
                    mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                    [ -f $$PGDATA/PG_VERSION ] || su postgres -c 'initdb --no-sync && echo "host all all all trust" >> $$PGDATA/pg_hba.conf'
                    exec su postgres -c 'exec postgres -h "*"'
                stop_signal: SIGINT
                x-drain: 0s
            """.formatted(IMAGE);

    private static final String ENVIRONMENT =
            "PATH: '/bin:/postgres/bin', PGDATA: /var/lib/postgresql/data/pg, PGUSER: postgres";

    private LabCluster cluster;
    private Member manager;
    private int rows;

    @BeforeAll
    void start() {
        cluster = LabCluster.found(1, 2);
        manager = cluster.member(1);
        DebianImage.load(
                cluster.lab(),
                IMAGE,
                PackageLayer.with("postgresql"),
                """
                cp -aL --parents /usr/lib/postgresql/*/bin /usr/lib/postgresql/*/lib/*.so /usr/share/postgresql /image
                ln -s /usr/lib/postgresql/* /image/postgres
                """,
                List.of("/usr/lib/postgresql/*/bin/postgres", "/usr/lib/postgresql/*/bin/psql"));
    }

    @AfterEach
    void restore() {
        cluster.keepLogs("volumes");
        cluster.restore();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** After the first release, the pre-deploy command succeeds only beside the data. */
    private static String stack(int release) {
        return "services:\n  db:\n" + SERVER + """
                    environment: {%s, RELEASE: "%d"}
                    healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 1s, retries: 120}
                    x-pre-deploy: [sh, -c, "[ $$RELEASE = 1 ] || [ -f $$PGDATA/PG_VERSION ]"]
                    volumes: [data:/var/lib/postgresql/data]
                    deploy:
                      placement: {constraints: [node.role == worker]}
                      restart_policy: {delay: 1s}
                      update_config: {monitor: 1s}
                      rollback_config: {monitor: 1s}
                volumes: {data: {}}
                """.formatted(ENVIRONMENT, release);
    }

    @Test
    void everyCommittedRowSurvives(@TempDir Path directory) {
        cluster.deployed(manager, "pg", stack(1));
        sql("pg_db", "create table item (id serial)");
        var first = cluster.workers().stream()
                .filter(worker -> !worker.tasksRunning().isEmpty())
                .findFirst()
                .orElseThrow();
        var second = cluster.workers().stream()
                .filter(worker -> worker != first)
                .findFirst()
                .orElseThrow();
        assertRowsOn(first);

        cluster.deployed(manager, "pg", stack(2));
        assertRowsOn(first);
        manager.good("rollback", "pg");
        assertRowsOn(first);
        manager.good("run", "pg_db", "sh", "-c", "test -f $PGDATA/PG_VERSION");

        cluster.lab().fabric().cut(first.host());
        awaitWaitingForVolume();
        assertThat(manager.good("volume", "ls")).contains("current (no response)");
        assertThat(second.tasksRunning()).isEmpty();
        cluster.lab().fabric().heal();
        assertRowsOn(first);

        first.host().powerOff();
        awaitWaitingForVolume();
        first.powerOn();
        assertRowsOn(first);

        manager.good("node", "update", "--availability", "drain", first.name());
        assertRowsOn(first);
        manager.good("volume", "move", "pg_data", second.name());
        assertRowsOn(second);
        assertThat(manager.good(
                                "volume",
                                "ls",
                                "--filter",
                                "stack=pg",
                                "--format",
                                "{{.Node}} {{.Status}} {{.Services}}")
                        .lines())
                .containsExactlyInAnyOrder(first.name() + " old ", second.name() + " current pg_db");

        var archive = directory.resolve("data.tar");
        assertThat(manager.run("volume", "export", "-o", archive.toString(), "pg_data")
                        .err())
                .contains("--live");
        assertThat(archive).doesNotExist();
        manager.good("stop", "pg");
        manager.good("volume", "export", "-o", archive.toString(), "pg_data");
        manager.good("rm", "--volumes", "--yes", "pg");
        assertThat(manager.good("volume", "ls", "-q", "--filter", "name=pg_")).isEmpty();
        manager.good("node", "update", "--availability", "active", first.name());
        manager.good("volume", "import", "--node", first.name(), "pg_data", archive.toString());
        cluster.deployed(manager, "pg", stack(3));
        assertRowsOn(first);
    }

    private void awaitWaitingForVolume() {
        Await.until(
                "the replacement waits for the volume",
                LabCluster.LIMIT,
                () -> cluster.tasks(manager, "pg").stream()
                        .anyMatch(task -> task.error().contains("volume pg_data is on node")));
    }

    /** Checks that the database runs on the node and has every row, and commits another. */
    private void assertRowsOn(Member node) {
        var count = Await.value(
                "the database responds",
                LabCluster.LIMIT,
                () -> Optional.of(cluster.runningByHost(manager, "pg"))
                        .filter(running -> !running.isEmpty())
                        .map(_ -> manager.run("exec", "pg_db", "psql", "-Atc", "select count(*) from item"))
                        .filter(run -> run.code() == 0));
        assertThat(count.out().strip()).isEqualTo(Integer.toString(rows));
        assertThat(cluster.runningByHost(manager, "pg")).containsOnlyKeys(node.name());
        sql("pg_db", "insert into item default values");
        rows++;
    }

    private String sql(String service, String statement) {
        return manager.good("exec", service, "psql", "-Atc", statement).strip();
    }
}
