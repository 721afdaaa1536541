package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Three nodes, and a fourth host with {@code samples/project} and its own engine. The project is on a tmpfs that only that host has,
 * and its CLI connects over TCP.
 */
public final class SampleProject implements AutoCloseable {
    static final String DIRECTORY = "/run/project";

    private static final Path SAMPLE =
            Path.of("..", "samples", "project").toAbsolutePath().normalize();
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int NODES = 3;

    /** The files of the official images that the sample relies on, since tests have no registry. */
    static final String FILES = """
            cp -aL --parents /usr/lib/postgresql/*/lib/plpgsql.so /usr/lib/postgresql/*/lib/dict_snowball.so /usr/share/postgresql /image
            for program in postgres initdb pg_ctl psql pg_isready; do
              cp -a --parents /usr/lib/postgresql/*/bin/$program /image
              rm -f /image/bin/$program
            done
            ln -s /usr/lib/postgresql/* /image/postgres
            mkdir -p /image/etc/nginx /image/var/log/nginx /image/var/lib/nginx /image/run /image/var/run/postgresql
            printf '%s\\n' postgres:x:70:70::/:/bin/sh nobody:x:65534:65534::/:/bin/false >> /image/etc/passwd
            printf '%s\\n' postgres:x:70: nogroup:x:65534: >> /image/etc/group
            cat > /image/bin/docker-entrypoint.sh <<'SCRIPT'
            #!/bin/sh -e
            [ "$1" = postgres ] || exec "$@"
            if [ "$(id -u)" = 0 ]; then
              chown postgres "$PGDATA" /var/run/postgresql
              exec su postgres -c 'exec docker-entrypoint.sh postgres'
            fi
            if [ ! -f "$PGDATA/PG_VERSION" ]; then
              initdb --no-sync
              echo 'host all all all scram-sha-256' >> "$PGDATA/pg_hba.conf"
              pg_ctl --wait --options "-h ''" start
              psql --command "ALTER USER postgres PASSWORD '$POSTGRES_PASSWORD'"
              for script in /docker-entrypoint-initdb.d/*.sql; do psql --set ON_ERROR_STOP=1 --file "$script"; done
              pg_ctl --wait stop
            fi
            exec postgres -h '*'
            SCRIPT
            chmod +x /image/bin/docker-entrypoint.sh
            """;

    private final LabCluster cluster = new LabCluster(Lab.start(NODES + 1), 1);
    private final Host client = cluster.member(NODES + 1).host();
    private final Path certificate = client.directory().resolve("client.pem");
    private int commands;

    public static SampleProject start() {
        var sample = new SampleProject();
        try {
            sample.loadImages();
            sample.formCluster();
            sample.copyTo(DIRECTORY);
            return sample;
        } catch (RuntimeException | Error failure) {
            sample.close();
            throw failure;
        }
    }

    private void loadImages() {
        var programs = List.of(
                "/usr/lib/postgresql/*/bin/postgres",
                "/usr/lib/postgresql/*/bin/initdb",
                "/usr/lib/postgresql/*/bin/psql",
                "/usr/sbin/nginx");
        DebianImage.load(cluster.lab(), "test/base:1", PackageLayer.with("postgresql", "nginx"), FILES, programs);
        cluster.lab()
                .onEach(host -> host.run("""
                docker() { %s -H %s "$@"; }
                docker create --name base test/base:1 true
                docker commit -c 'CMD ["nginx", "-g", "daemon off;"]' base nginx:1.27-alpine
                docker commit -c 'ENV PATH=/bin:/postgres/bin PGDATA=/var/lib/postgresql/data' \\
                  -c 'ENTRYPOINT ["docker-entrypoint.sh"]' -c 'CMD ["postgres"]' base postgres:17-alpine
                docker tag test/base:1 busybox:1.37-musl
                docker rm base
                """.formatted(
                        Commands.path("docker", "docker.io"), host.engine().address())));
    }

    private void formCluster() {
        nodes().forEach(Member::startDaemon);
        nodes().forEach(Member::awaitDaemon);
        manager().good("swarm", "init", "--advertise-addr", manager().address());
        nodes().stream().skip(1).forEach(worker -> cluster.join(manager(), worker));
        Await.until(
                "all nodes are ready",
                LIMIT,
                () -> cluster.nodes(manager()).values().stream()
                                .filter(LabCluster.NodeLine::ready)
                                .count()
                        == NODES);
        manager().good("swarm", "client", "create", "laptop", "--role", "admin", "-o", certificate.toString());
    }

    /** Copies the sample to the client, without the data of an earlier {@code docker compose up}. */
    void copyTo(String directory) {
        client.run("cp -a '%s' %s; rm -rf %2$s/data".formatted(SAMPLE, directory));
    }

    public LabCluster cluster() {
        return cluster;
    }

    public List<Member> nodes() {
        return cluster.members().subList(0, NODES);
    }

    public Member manager() {
        return cluster.member(1);
    }

    public Host client() {
        return client;
    }

    /** Runs shell commands in the project directory, and returns their output. They must succeed. */
    public String run(String script) {
        var log = client.directory().resolve("command-" + ++commands + ".log");
        var environment = Map.of(
                "DOCKER_HOST", client.engine().address(),
                "DOCKER_CONFIG", client.directory().resolve("docker-config").toString(),
                "STACKCTL_CONFIG", client.directory().resolve("config").toString(),
                "STACKCTL_HOST", "tcp://" + manager().address(),
                "STACKCTL_CERTIFICATE", certificate.toString());
        // A host process must live long enough to be found, so the shell waits to be killed.
        var shell = "(set -e; cd %s; %s); echo \"exit code $?.\"; exec sleep 600".formatted(DIRECTORY, script);
        var process = client.start(List.of("/bin/sh", "-c", shell), environment, log);
        try {
            var output = Await.value(
                    script,
                    LIMIT,
                    () -> Optional.of(read(log)).filter(text -> text.matches("(?s).*exit code \\d+\\.\n")));
            assertThat(output).as(script).endsWith("exit code 0.\n");
            return output;
        } finally {
            process.kill();
        }
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public String stackctl(String arguments) {
        return run(Member.STACKCTL + " " + arguments);
    }

    /** The nodes already have the public images, and there is no registry to ask for their digests. */
    public String deploy() {
        return stackctl("deploy --project --resolve-image never --timeout 4m notes");
    }

    /** Waits until the page at the host's published port contains the text, and returns the page. */
    public String awaitPage(Host host, String text) {
        return Await.value(
                "the page shows " + text,
                LIMIT,
                () -> Optional.of(run(request(host, "") + " || true")).filter(page -> page.contains(text)));
    }

    void addNote(Host host, String note) {
        assertThat(run(request(host, "--post-data '" + note + "'"))).contains(note);
    }

    private static String request(Host host, String options) {
        return "timeout 10 %s wget -q -O - %s http://%s:8080/"
                .formatted(Commands.path("busybox", "busybox-static"), options, host.address());
    }

    @Override
    public void close() {
        cluster.keepLogs("project");
        cluster.close();
    }
}
