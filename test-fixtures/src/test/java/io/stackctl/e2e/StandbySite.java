package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Traefik from {@code samples/traefik}, in front of a web application whose PostgreSQL has a standby. */
final class StandbySite implements Site {
    static final String DATA = "shop_data";
    static final Duration INTERVAL = Duration.ofSeconds(30);
    /** Enough to copy gibibytes on a busy host. */
    static final Duration COPY_LIMIT = Duration.ofMinutes(10);

    private static final String CERTIFICATES = "traefik_certificates";
    private static final String DOMAIN = "shop.example.com";
    private static final Path SAMPLE = Path.of("..", "samples", "traefik", "https.yml");

    /** With a query, stores that record. Without one, lists the records. */
    private static final String APPLICATION = """
            #!/bin/sh
            statement='select id from record'
            [ -z "$QUERY_STRING" ] || statement="insert into record values ($QUERY_STRING)"
            body=$(psql -qAt -h db -c "$statement") || printf 'Status: 503 Service Unavailable\\r\\n'
            printf 'Content-Length: %d\\r\\n\\r\\n%s' ${#body} "$body"
            """;

    private final LabCluster cluster;
    private final Member manager;
    private final AcmeServer acme;
    private final HttpsClient https;

    StandbySite(LabCluster cluster) throws IOException {
        this.cluster = cluster;
        manager = cluster.member(1);
        acme = AcmeServer.start(
                cluster.lab().fabric(),
                manager.host().directory(),
                manager.host().address());
        https = new HttpsClient(DOMAIN, acme.root());
    }

    @Override
    public String name() {
        return "Standby";
    }

    @Override
    public List<String> stacks() {
        return List.of("traefik", "shop");
    }

    @Override
    public void deploy() {
        manager.good("network", "create", "--driver", "overlay", "traefik-public");
        deployTraefik();
        SoakImages.loadPostgres(cluster.lab());
        manager.write("records", APPLICATION);
        deployShop(INTERVAL);
        inDatabase("psql -c 'create table record (id int)'");
    }

    /** Tests have no registry, so the program is mounted into a local image. */
    private void deployTraefik() {
        var local = manager.write(
                "local.yml", """
                version: "3.8"
                services:
                  traefik:
                    image: test/idle:1
                    entrypoint: [/traefik]
                    environment: {LEGO_CA_CERTIFICATES: /pebble.pem}
                    volumes: ["%s:/traefik:ro", "%s:/pebble.pem:ro", "%3$s:%3$s:ro"]
                  whoami:
                    deploy: {replicas: 0, labels: [traefik.enable=false]}
                """.formatted(ClientPrograms.traefik(), acme.certificate(), ClientPrograms.loader()));
        var run = CliRun.with(
                Map.of("DOMAIN", DOMAIN, "EMAIL", "admin@example.com", "ACME_SERVER", AcmeServer.DIRECTORY),
                "--host",
                "unix://" + manager.socket(),
                "deploy",
                "--timeout=2m",
                "--resolve-image=never",
                "-c",
                SAMPLE.toString(),
                "-c",
                local.toString(),
                "traefik");
        assertThat(run.code()).as(run.all()).isZero();
    }

    void deployShop(Duration interval) {
        var file = manager.write("shop.yml", """
            services:
              db:
                image: %1$s
                command:
                  - sh
                  - -ec
                  - |
                    mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                    [ -f $$PGDATA/PG_VERSION ] ||
                      su postgres -c 'initdb --no-sync --data-checksums && echo "host all all all trust" >> $$PGDATA/pg_hba.conf'
                    exec su postgres -c 'exec postgres -h "*" -c max_wal_size=256MB'
                environment: {PATH: "/bin:/postgres/bin", PGDATA: /data/pg, PGUSER: postgres}
                stop_signal: SIGINT
                volumes: [data:/data]
                healthcheck: {test: [CMD, pg_isready], interval: 1s, retries: 30, start_period: 2m}
                deploy: {update_config: {monitor: 1s}}
              web:
                image: %1$s
                command: [sh, -c, "trap exit TERM; httpd -f -h /www & wait"]
                environment: {PGUSER: postgres, PGCONNECT_TIMEOUT: "2"}
                configs: [{source: records, target: /www/cgi-bin/records, mode: 0555}]
                networks: [default, traefik-public]
                deploy:
                  mode: global
                  update_config: {monitor: 1s}
                  labels:
                    - traefik.enable=true
                    - traefik.http.routers.shop.rule=Host(`%2$s`)
                    - traefik.http.routers.shop.tls.certResolver=le
                    - traefik.http.services.shop.loadbalancer.server.port=80
                    - traefik.swarm.lbswarm=true
            configs:
              records: {file: ./records}
            networks:
              traefik-public: {external: true}
            volumes:
              data:
                x-standby: {interval: %3$ds, failover: auto}
            """.formatted(SoakImages.POSTGRES, DOMAIN, interval.toSeconds()));
        manager.good("deploy", "--timeout=2m", "--resolve-image=never", "-c", file.toString(), "shop");
    }

    String inDatabase(String script) {
        return manager.good("exec", "shop_db", "sh", "-ec", script);
    }

    @Override
    public int port() {
        return 443;
    }

    @Override
    public Session open(Socket socket) throws IOException {
        var connection = https.connect(socket);
        return new Session() {
            @Override
            public void write(int record) throws IOException {
                connection.get("/cgi-bin/records?" + record);
            }

            @Override
            public String read() throws IOException {
                return connection.get("/cgi-bin/records");
            }
        };
    }

    @Override
    public String awaitRedundancy() {
        checkCertificate();
        var firstResponse = https.firstResponse();
        cluster.awaitRunning(manager, "shop", 4);
        awaitCopy(CERTIFICATES, firstResponse);
        awaitCopy(DATA, firstResponse);
        return databaseNode();
    }

    /** Declines the commands that would lose data. Only a real terminal makes them ask. */
    void checkPrompts() {
        awaitCopy(DATA, Instant.EPOCH);
        assertThat(declined("volume promote --force " + DATA)).contains("has the data from", "not confirmed");
        assertThat(declined("volume rm --all " + DATA)).contains("and its standby on host", "not confirmed");
    }

    private String declined(String command) {
        var line = "echo n | %s -qc '%s --host unix://%s %s' /dev/null"
                .formatted(Commands.path("script", "bsdutils"), Member.STACKCTL, manager.socket(), command);
        return String.join("\n", Commands.output("sh", "-c", line));
    }

    void checkCertificate() {
        assertThat(https.certificates())
                .as("the certificates that clients have received")
                .hasSize(1);
    }

    String standbyNode() {
        return standby(manager, DATA).path("Node").asString();
    }

    String databaseNode() {
        return manager.good(
                        "volume",
                        "inspect",
                        "-f",
                        "{{range .Copies}}{{if eq .Status \"current\"}}{{.Node}}{{end}}{{end}}",
                        DATA)
                .strip();
    }

    void awaitCopy(String volume, Instant after) {
        Await.until(volume + " has a standby with the data of " + after, COPY_LIMIT, () -> {
            var standby = standby(manager, volume);
            return standby.path("State").asString("").equals("ready")
                    && time(standby, "DataAt").isAfter(after);
        });
    }

    @Override
    public Optional<Loss> lastLoss(Member member) {
        var failover = standby(member, DATA).path("LastFailover");
        return failover.isMissingNode()
                ? Optional.empty()
                : Optional.of(new Loss(time(failover, "DataAt"), time(failover, "At")));
    }

    /** The {@code Standby} of {@code volume inspect}. */
    static JsonNode standby(Member member, String volume) {
        return JsonMapper.shared()
                .readTree(member.good("volume", "inspect", volume))
                .path(0)
                .path("Standby");
    }

    static Instant time(JsonNode object, String field) {
        return Instant.parse(object.path(field).asString());
    }
}
