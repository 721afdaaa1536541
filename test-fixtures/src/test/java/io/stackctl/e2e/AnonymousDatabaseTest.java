package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL in a plain stack that the previous release started, with its data in an anonymous volume. */
@Tag("cluster")
class AnonymousDatabaseTest {
    private static final List<String> SERVICES = List.of("released", "stopped", "crashed");

    @Test
    void theDataSurvivesTheFirstReplacementAfterAnUpgrade() {
        try (var cluster = LabCluster.found(Lab.start(2), 1, FormerBuild.of(FormerBuild.PREVIOUS))) {
            Member manager = cluster.member(1);
            SoakImages.loadPostgres(cluster.lab());
            cluster.deployed(manager, "shop", file(1));
            SERVICES.forEach(service -> query(manager, service, "create table orders as select 42"));
            var containers = cluster.containers();

            cluster.members().forEach(Member::upgrade);
            cluster.awaitWhole();
            String home = node(cluster, "released");
            manager.good("node", "update", "--availability", "drain", home);
            Await.until(
                    "the replacement waits",
                    LabCluster.LIMIT,
                    () -> cluster.tasks(manager, "shop").stream()
                            .anyMatch(task -> task.name().startsWith("shop_released")
                                    && task.error().contains("shop_released.1.pg")));
            manager.good("node", "update", "--availability", "active", home);
            cluster.deployed(manager, "shop", file(1));
            assertThat(cluster.containers()).isEqualTo(containers);

            cluster.deployed(manager, "shop", file(2));
            manager.good("stop", "shop_stopped");
            manager.good("start", "shop_stopped");
            String crashed = manager.good("exec", "shop_crashed", "hostname");
            manager.run("exec", "shop_crashed", "--", "kill", "-QUIT", "1");
            Await.until("the task is replaced", LabCluster.LIMIT, () -> {
                var run = manager.run("exec", "shop_crashed", "--", "sh", "-c", "pg_isready && hostname");
                return run.code() == 0 && !run.all().contains(crashed.strip());
            });

            for (String service : SERVICES) {
                assertThat(query(manager, service, "select * from orders"))
                        .as(service)
                        .isEqualTo("42");
            }
            assertThat(manager.good("volume", "ls", "--format", "{{.Name}} {{.Status}}")
                            .lines())
                    .containsExactlyInAnyOrder(
                            "shop_released.1.pg current", "shop_stopped.1.pg current", "shop_crashed.1.pg current");

            String other = cluster.members().stream()
                    .map(Member::name)
                    .filter(name -> !name.equals(home))
                    .findFirst()
                    .orElseThrow();
            manager.good("volume", "move", "shop_released.1.pg", other);
            Await.until(
                    "the database runs again",
                    LabCluster.LIMIT,
                    () -> manager.run("exec", "shop_released", "pg_isready").code() == 0);
            assertThat(node(cluster, "released")).isEqualTo(other);
            assertThat(query(manager, "released", "select * from orders")).isEqualTo("42");
        }
    }

    private static String node(LabCluster cluster, String service) {
        return cluster.tasks(cluster.member(1), "shop").stream()
                .filter(task -> task.name().startsWith("shop_" + service) && task.running())
                .findFirst()
                .orElseThrow()
                .node();
    }

    private static String query(Member manager, String service, String sql) {
        return manager.good("exec", "shop_" + service, "--", "psql", "-Atc", sql)
                .strip();
    }

    private static String file(int release) {
        return """
                x-db: &db
                  image: %s
                  command:
                    - sh
                    - -ec
                    - |
                      mkdir -p /var/run/postgresql; chown postgres /pg /var/run/postgresql
                      [ -f /pg/PG_VERSION ] || su postgres -c 'initdb --no-sync --wal-segsize 1'
                      exec su postgres -c 'exec postgres -c recovery_init_sync_method=syncfs'
                  environment: {PATH: "/bin:/postgres/bin", PGDATA: /pg, PGUSER: postgres}
                  volumes: [/pg]
                  stop_signal: SIGINT
                  x-drain: 0s
                  healthcheck: {test: [CMD, pg_isready], interval: 1s, start_period: 2m}
                  deploy: {restart_policy: {delay: 100ms}, update_config: {monitor: 1s, order: start-first}}
                services:
                  released: {<<: *db, labels: {release: "%d"}}
                  stopped: *db
                  crashed: *db
                """.formatted(SoakImages.POSTGRES, release);
    }
}
