package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code samples/patroni}, with an image that is assembled from the packages in its Dockerfile. */
final class PatroniSite implements Site {
    private static final Path SAMPLE = Path.of("..", "samples", "patroni", "docker-compose.yml");
    private static final String PASSWORD = "a password with 'quotes' and $igns";
    private static final String FILES = SoakImages.POSTGRES_FILES + """
            cp -aL --parents /usr/bin/python3 /usr/bin/patroni /usr/bin/patronictl /usr/lib/locale/C.utf8 /image
            tar -C / -c --exclude '*.pth' --exclude pip --exclude 'config-3*' /usr/lib/python3* /usr/lib/*/ossl-modules | tar -C /image -x
            ldd /usr/bin/python3 $(find /usr/lib/python3* -name '*.so') | grep -o '=> /[^ ]*' | cut -c4- | sort -u |
              xargs cp -L --parents -t /image
            mkdir /image/opt
            mv /image/postgres /image/opt/postgresql
            install -d -o 999 -g 999 -m 700 /image/data /image/var/run/postgresql
            chmod 1777 /image/tmp
            """;

    private final LabCluster cluster;

    PatroniSite(LabCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "Patroni";
    }

    @Override
    public List<String> stacks() {
        return List.of("pg");
    }

    @Override
    public void deploy() {
        DebianImage.load(
                cluster.lab(),
                "patroni:15",
                PackageLayer.with("postgresql", "patroni", "python3-etcd", "etcd-server", "haproxy"),
                FILES,
                List.of(
                        "/usr/lib/postgresql/*/bin/postgres",
                        "/usr/lib/postgresql/*/bin/psql",
                        "/usr/bin/etcd",
                        "/usr/sbin/haproxy"));
        var manager = cluster.member(1);
        manager.good("network", "create", "--driver", "overlay", "database");
        for (var secret : List.of("postgres_password", "patroni_password")) {
            manager.good(
                    "secret",
                    "create",
                    secret,
                    manager.write(secret, PASSWORD + "\n").toString());
        }
        // In host mode, one client stays connected to an isolated primary, which must acknowledge nothing.
        var published = manager.write("published.yml", """
                version: "3.8"
                services:
                  primary:
                    ports: [{target: 5432, published: 5432, mode: host}]
                """);
        manager.good(
                "deploy",
                "--timeout=3m",
                "--resolve-image=never",
                "-c",
                SAMPLE.toString(),
                "-c",
                published.toString(),
                "pg");
        manager.good("exec", awaitPrimary().id(), "psql", "-c", "create table record (id int)");
    }

    @Override
    public int port() {
        return 5432;
    }

    @Override
    public Session open(Socket socket) throws IOException {
        var database = new PostgresConnection(socket, PASSWORD);
        return new Session() {
            @Override
            public void write(int record) throws IOException {
                database.query("insert into record values (" + record + ")");
            }

            @Override
            public String read() throws IOException {
                return database.query("select id from record");
            }
        };
    }

    @Override
    public String awaitRedundancy() {
        cluster.awaitRunning(cluster.member(1), "pg", 9);
        return awaitPrimary().node();
    }

    private LabCluster.TaskLine awaitPrimary() {
        return Await.value(
                "Patroni's primary has two replicas, and all members of etcd are healthy",
                LabCluster.LIMIT,
                () -> cluster.tasks(cluster.member(1), "pg").stream()
                        .filter(task -> task.running() && task.name().startsWith("pg_postgres"))
                        .filter(this::isRedundantPrimary)
                        .findFirst());
    }

    private boolean isRedundantPrimary(LabCluster.TaskLine task) {
        return cluster.member(1).run("exec", task.id(), "sh", "-ec", """
                [ "$(psql -Atc "select count(*) from pg_stat_replication where state = 'streaming'")" = 2 ]
                wget -qO- http://127.0.0.1:8008/cluster | grep -q sync_standby
                for member in etcd1 etcd2 etcd3; do timeout 5 wget -qO- http://$member:2379/health | grep -q true; done
                """).code() == 0;
    }

    @Override
    public Optional<Loss> lastLoss(Member manager) {
        return Optional.empty();
    }
}
