package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Releases behind real proxies, from files that set no rollout option. The first version of a web service is checked every
 * second, only because its first deploy would otherwise wait for a whole interval.
 */
@Tag("clients")
class DefaultReleaseTest {
    private static final int PORT = 8090;

    @AutoClose
    private final LabCluster cluster = LabCluster.found(1, 0);

    private final Member node = cluster.member(1);

    @Test
    void aSiteBetweenNginxAndPostgresLosesNoRequestAndWaitsForNoInterval() throws IOException {
        ProgramImages.loadNamed(node.host(), "test/postgres:1", "test/nginx:1", "test/python:1");
        ContainerHistory first = ContainerHistory.fromNow(node);
        deploy(shop(1, 1));
        // The application exits unless the database is initialized, and would then be started again.
        assertThat(first.of("site_web")).containsExactly("start");
        Visitor visitor = visit("shop");

        ContainerHistory release = ContainerHistory.fromNow(node);
        String output = deploy(shop(2, 1));

        assertThat(visitor.responses()).as(output).containsOnlyKeys("1 200", "2 200");
        // The engine's first check is due only after an hour.
        assertThat(output).containsPattern("site/web .* -> healthy");
        assertThat(release.of("site_web")).containsExactly("start", "die");
        assertThat(release.of("site_db")).isEmpty();

        ContainerHistory database = ContainerHistory.fromNow(node);
        assertThat(deploy(shop(2, 2))).contains("downtime: db is down until its new task is ready");
        assertThat(database.of("site_db")).containsExactly("die", "start");
        Await.until(
                "the site reads its data again",
                LabCluster.LIMIT,
                () -> get("shop").equals("2 200"));
    }

    @Test
    void sitesBehindTraefikLoseNoRequest() throws IOException {
        ProgramImages.loadNamed(node.host(), "test/traefik:1");
        deploy(sites(1));
        var visitors = new TreeMap<String, Visitor>();
        for (String site : List.of("checked", "unchecked", "swarm", "direct", "draining")) {
            visitors.put(site, visit(site));
        }

        String output = deploy(sites(2));

        assertThat(visitors.keySet())
                .allSatisfy(site -> assertThat(get(site)).as(site).isEqualTo("2 200"));
        var responses = new TreeMap<String, Map<String, Long>>();
        for (var visitor : visitors.entrySet()) {
            responses.put(visitor.getKey(), visitor.getValue().responses());
        }
        assertThat(responses.values())
                .as("%s\n%s", responses, output)
                .allSatisfy(counts -> assertThat(counts).containsOnlyKeys("1 200", "2 200"));
    }

    /** The database publishes its port, so it is checked early. Its check passes throughout the initialization script. */
    private static String shop(int webVersion, int databaseVersion) {
        return """
                services:
                  proxy:
                    image: test/nginx:1
                    ports: ["%d:80"]
                    configs: [{source: nginx, target: /etc/nginx/nginx.conf}]
                    depends_on: [web]
                  web:
                    image: test/python:1
                    command: [python3, /app.py, "%d"]
                    configs: [{source: app, target: /app.py}]
                    healthcheck: {test: "wget -q -O /dev/null http://127.0.0.1:8000/"%s}
                    depends_on: {db: {condition: service_healthy}}
                  db:
                    image: test/postgres:1
                    environment: {POSTGRES_PASSWORD: example, VERSION: "%d"}
                    stop_signal: SIGINT
                    ports: ["5432:5432"]
                    volumes: ["data:/var/lib/postgresql/data"]
                    configs: [{source: schema, target: /docker-entrypoint-initdb.d/init.sql}]
                    healthcheck: {test: pg_isready -U postgres}
                volumes: {data: {}}
                configs:
                  schema: {content: "SELECT pg_sleep(4); CREATE TABLE notes (text text);"}
                  nginx:
                    content: "events {} http { access_log off; server { location / { proxy_pass http://web:8000; } } }"
                  app:
                    content: |
                      import contextlib, http.server, os, psycopg2, signal, sys, time
                      def query():
                          with contextlib.closing(psycopg2.connect("host=db user=postgres password=example")) as db:
                              db.cursor().execute("SELECT * FROM notes")
                      class Page(http.server.BaseHTTPRequestHandler):
                          def do_GET(self):
                              query()
                              self.send_response(200)
                              self.end_headers()
                              self.wfile.write(sys.argv[1].encode())
                      signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
                      query()
                      time.sleep(2)
                      http.server.ThreadingHTTPServer(("", 8000), Page).serve_forever()
                """.formatted(PORT, webVersion, webVersion == 1 ? ", interval: 1s" : ", interval: 1h", databaseVersion);
    }

    /** Each server needs 3 seconds before it listens, and closes its port a second before it exits. */
    private static String sites(int version) {
        return """
                x-server: &server
                  image: %1$s
                  command:
                    - sh
                    - -c
                    - |
                      mkdir /www; printf %2$d > /www/index.html; sleep 3
                      httpd -f -h /www & trap 'kill $$!; sleep 1; exit' TERM; wait
                services:
                  proxy:
                    image: test/traefik:1
                    command:
                      - --providers.docker.exposedByDefault=false
                      - --providers.swarm.exposedByDefault=false
                      - --providers.swarm.refreshSeconds=2
                      - --entryPoints.web.address=:80
                      - --global.checkNewVersion=false
                      - --global.sendAnonymousUsage=false
                    ports: ["%3$d:80"]
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
                  checked:
                    <<: *server
                    healthcheck: {test: "wget -q -O /dev/null http://127.0.0.1/", interval: %4$s, retries: 30}
                    labels: [%5$s]
                  unchecked:
                    <<: *server
                    labels: [%6$s]
                  swarm:
                    <<: *server
                    deploy:
                      labels: [%7$s, traefik.swarm.lbswarm=true, traefik.swarm.network=site_default]
                  direct:
                    <<: *server
                    deploy:
                      labels: [%8$s, traefik.swarm.network=site_default]
                  draining:
                    <<: *server
                    labels: [%9$s]
                    x-drain: 1h
                    deploy: {update_config: {order: start-first}}
                """.formatted(
                        TestImages.BOX,
                        version,
                        PORT,
                        version == 1 ? "1s" : "8s",
                        route("checked"),
                        route("unchecked"),
                        route("swarm"),
                        route("direct"),
                        route("draining"));
    }

    private static String route(String site) {
        return "traefik.enable=true, 'traefik.http.routers.%1$s.rule=Host(`%1$s`)', traefik.http.services.%1$s.loadbalancer.server.port=80"
                .formatted(site);
    }

    private String deploy(String compose) {
        CliRun run = cluster.deploy(node, "site", compose);
        assertThat(run.code()).as(run.all()).isZero();
        return run.all();
    }

    /** Waits for the site's first version, and then sends it one request after another. */
    private Visitor visit(String site) throws IOException {
        Await.until(site + " responds", LabCluster.LIMIT, () -> get(site).equals("1 200"));
        Path log = Files.createFile(node.host().directory().resolve(site + ".responses"));
        Path stop = Path.of(log + ".stop");
        Process loop = cluster.lab()
                .fabric()
                .startOutside("until [ -e %s ]; do echo $(%s); done > %s".formatted(stop, request(site), log));
        return new Visitor(loop, log, stop);
    }

    private String get(String site) {
        return String.join("\n", cluster.lab().fabric().outside(request(site)));
    }

    /** A command that prints the body and the status code. */
    private String request(String site) {
        return "%s -s --noproxy '*' -m 10 -H 'Host: %s' -w ' %%{http_code}' http://%s:%d/"
                .formatted(Commands.path("curl", "curl"), site, node.host().address(), PORT);
    }

    private record Visitor(Process loop, Path log, Path stop) {
        /** Ends the visit after some more requests, and counts each distinct response. */
        Map<String, Long> responses() throws IOException {
            long wanted = Files.size(log) + 20L * "2 200\n".length();
            Await.until(
                    "20 more responses", LabCluster.LIMIT, () -> log.toFile().length() >= wanted);
            Files.createFile(stop);
            Await.until("the requests have ended", LabCluster.LIMIT, () -> !loop.isAlive());
            return Files.readAllLines(log).stream().collect(Collectors.groupingBy(line -> line, Collectors.counting()));
        }
    }
}
