package io.stackctl.benchmark;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.Installers;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files and images of a stack with nginx, gunicorn, a worker and Redis, based on the demo sample. */
final class ShopFiles {
    static final String STACK = "shop";
    static final int PORT = 8100;

    private static final Path SAMPLE = Path.of("../samples/demo").toAbsolutePath();
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);

    /** A value that an edit can replace: {@code <name=default>}. */
    private static final Pattern SETTING = Pattern.compile("<([a-z-]+)=([^>]*)>");

    // Swarm mode cannot change the contents of a config or secret, so their names have a version.
    private static final String COMPOSE = """
            services:
              proxy:
                image: demo/nginx:1
                stop_signal: SIGQUIT
                ports: ["%d:<target=80>"<more-ports=>]
                networks: [<front=front>]
                configs: [{source: nginx, target: /etc/nginx/nginx.conf}]
                deploy:
                  replicas: 2
                  update_config: {order: start-first, parallelism: <parallelism=1>, monitor: <monitor=5s>}
              web:
                image: demo/web:<version=1>
                environment: {REDIS_HOST: db, LOG_LEVEL: <log-level=info>}
                networks: [<front=front>, back]
                secrets: [db_password]
                healthcheck:
                  test: wget -qO /dev/null http://127.0.0.1:8000/health
                  interval: <interval=2s>
                  start_period: 1m
                deploy:
                  replicas: <replicas=3>
                  labels: {team: <team=shop>}
                  resources: {limits: {memory: <memory=256M>}}
                  placement: {constraints: [<constraint=>]}
                  update_config: {order: <order=start-first>, parallelism: <parallelism=1>, delay: <delay=0s>, monitor: <monitor=5s>}
              worker:
                image: demo/redis:1
                command: [sh, -c, "trap exit TERM; while :; do { redis-cli -h db blpop <queue=jobs> 0 || sleep 5; } & wait; done"]
                networks: [back]
                deploy:
                  replicas: 2
                  update_config: {parallelism: <parallelism=1>, delay: <delay=0s>, monitor: <monitor=5s>}
              db:
                image: demo/redis:1
                command: redis-server --protected-mode no --appendonly yes --maxmemory <cache=64mb>
                networks: [back]
                volumes: [data:/tmp]
                healthcheck: {test: redis-cli ping, interval: 2s}
                deploy:
                  update_config: {monitor: <monitor=5s>}
            networks: {<front=front>: {}, back: {}}
            volumes: {data: {}}
            configs:
              nginx: {file: nginx.conf, name: nginx-<config=1>}
            secrets:
              db_password: {file: password, name: password-<password=1>}
            """.formatted(PORT);

    private ShopFiles() {}

    /** Returns the compose file. */
    static Path write(Path directory, Map<String, String> settings) throws IOException {
        var nginx = Files.readString(SAMPLE.resolve("nginx/nginx.conf")).replace("listen 80;", "<server=listen 80;>");
        Files.writeString(directory.resolve("nginx.conf"), fill(nginx, settings));
        Files.writeString(directory.resolve("password"), fill("password-<password=1>", settings));
        return Files.writeString(directory.resolve("compose.yml"), fill(COMPOSE, settings));
    }

    private static String fill(String template, Map<String, String> settings) {
        return SETTING.matcher(template)
                .replaceAll(
                        setting -> Matcher.quoteReplacement(settings.getOrDefault(setting.group(1), setting.group(2))));
    }

    static void loadImages(Lab lab) {
        var archive = Path.of("target/shop-images.tar").toAbsolutePath();
        if (!Files.exists(archive)) {
            var engine = lab.hosts().getFirst().engine().address();
            Commands.require(
                    Installers.online(List.of(SAMPLE.resolve("images").toString(), "--docker-host", engine)),
                    BUILD_LIMIT);
            Commands.require(List.of("docker", "-H", engine, "tag", "demo/web:1", "demo/web:2"));
            Commands.require(List.of(
                    "docker", "-H", engine, "save", "-o", archive.toString(), "demo/web", "demo/nginx", "demo/redis"));
        }
        lab.onEach(host ->
                Commands.require(List.of("docker", "-H", host.engine().address(), "load", "-i", archive.toString())));
    }
}
