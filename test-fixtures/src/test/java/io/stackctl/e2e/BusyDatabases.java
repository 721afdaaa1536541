package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.PackageLayer;
import io.stackctl.node.backup.restic.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;

/** One node with a backup repository. The stack {@code live} has PostgreSQL and SQLite under load, and the stack {@code copy} receives restores. */
public final class BusyDatabases implements AutoCloseable {
    private static final String STACK = """
    services:
      db:
        image: test/databases:1
        command:
          - sh
          - -ec
          - |
            mkdir -p /var/run/postgresql; chown postgres /pg /var/run/postgresql
            [ -f /pg/PG_VERSION ] || su postgres -c 'initdb --no-sync --data-checksums --wal-segsize 1'
            exec su postgres -c 'exec postgres -c max_wal_size=WAL_SIZE -c recovery_init_sync_method=syncfs'
        environment: {PATH: "/postgres/bin:/bin", PGDATA: /pg, PGUSER: postgres}
        stop_signal: SIGINT
        volumes: [pg:/pg, sqlite:/sqlite]
        healthcheck: {test: [CMD, pg_isready], interval: 500ms, start_period: 2m}
        deploy: {update_config: {monitor: 1s}}
    volumes: {pg: {}, sqlite: {}}
    """;

    private static final String LOAD = """
    pgbench -n -c 4 -R 300 -T 3600 &
    {
      echo 'pragma mmap_size = 100000000; pragma wal_autocheckpoint = 50;'
      while usleep 5000; do echo 'begin; insert into record values (randomblob(100)); update total set n = n + 1; commit;'; done
    } | sqlite3 -cmd '.timeout 60000' /sqlite/db
    """;

    private final LabCluster cluster = LabCluster.found(1, 0);
    private final Member node = cluster.member(1);
    private final Path repository = node.host().directory().resolve("repository");
    private final Path passphrase = node.write("passphrase", "a long enough passphrase\n");

    /** The number of committed transactions in each database. */
    public record Commits(long postgres, long sqlite) {}

    void useWeakKeys() throws IOException, GeneralSecurityException {
        TestRepository.createForCluster(repository, Files.readString(passphrase).strip());
    }

    /** {@code scale} is that of pgbench, about 15 MiB each. */
    public void start(int scale) {
        DebianImage.load(
                cluster.lab(),
                "test/databases:1",
                PackageLayer.with("postgresql", "sqlite3"),
                SoakImages.POSTGRES_FILES,
                List.of("/usr/lib/postgresql/*/bin/postgres", "/usr/lib/postgresql/*/bin/psql", "/usr/bin/sqlite3"));
        node.good(
                "backup",
                "repository",
                "add",
                "--passphrase-file",
                passphrase.toString(),
                "local",
                repository.toString());
        for (var stack : List.of("live", "copy")) {
            cluster.deployed(node, stack, STACK.replace("WAL_SIZE", Math.max(16, 4 * scale) + "MB"));
        }
        exec("live", """
    pgbench -q -i -s %d
    sqlite3 /sqlite/db 'pragma journal_mode = wal; create table record (value unique); create table total as select 0 n'
    """.formatted(scale));
        Commands.require(List.of(
                "docker", "-H", node.host().engine().address(), "exec", "-d", container("live"), "sh", "-c", LOAD));
        Await.until("the load runs", LabCluster.LIMIT, () -> {
            var commits = commits("live");
            return commits.postgres() > 0 && commits.sqlite() > 0;
        });
    }

    public void backUp() {
        node.good("backup", "now", "live");
    }

    /** Restores the newest backup, and waits until PostgreSQL runs on it. */
    public void restore() {
        node.good("backup", "restore", "--yes", "--as", "copy", "live");
    }

    /** Runs the databases' own checks on the restored data, and deletes the data that it replaced. */
    public void checkCopy() {
        assertThat(exec("copy", """
    pg_amcheck --install-missing --heapallindexed
    psql -Atc 'select (select sum(abalance) from pgbench_accounts) = (select sum(delta) from pgbench_history)'
    sqlite3 /sqlite/db 'pragma journal_mode; pragma integrity_check; select n - (select count(*) from record) from total'
    """)).containsExactly("t", "wal", "ok", "0");
        node.host()
                .run("export DOCKER_HOST=%s; docker volume ls -q -f name=replaced | xargs docker volume rm"
                        .formatted(node.host().engine().address()));
    }

    public Commits commits(String stack) {
        var counts = exec(
                stack,
                "psql -Atc 'select count(*) from pgbench_history'; sqlite3 -cmd '.timeout 60000' /sqlite/db 'select n from total'");
        return new Commits(Long.parseLong(counts.get(0)), Long.parseLong(counts.get(1)));
    }

    /** Runs restic itself, with the passphrase. */
    public String restic(String... arguments) {
        return String.join(
                "\n",
                Commands.output(Stream.concat(
                                Stream.of(
                                        "restic",
                                        "--no-cache",
                                        "-r",
                                        repository.toString(),
                                        "-p",
                                        passphrase.toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new)));
    }

    String container(String stack) {
        return Commands.output(
                        "docker", "-H", node.host().engine().address(), "ps", "-q", "-f", "name=" + stack + "_db")
                .getFirst();
    }

    private List<String> exec(String stack, String script) {
        var lines = Commands.output(
                "docker",
                "-H",
                node.host().engine().address(),
                "exec",
                container(stack),
                "sh",
                "-ec",
                "exec 2>&1\n" + script + "\necho done");
        assertThat(lines).endsWith("done");
        return lines.subList(0, lines.size() - 1);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
