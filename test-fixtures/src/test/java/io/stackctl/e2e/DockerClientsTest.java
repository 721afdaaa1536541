package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Distribution packages written for swarm mode work against a stackctl cluster. They are given the API version
 * explicitly, because there is no engine here to negotiate it with.
 */
@Tag("cluster")
class DockerClientsTest {
    private static final String EVERYDAY_CALLS = """
            import sys, docker
            client = docker.DockerClient(base_url=sys.argv[1], version="1.41")
            secret = client.secrets.create(name="key", data=b"example", labels={"team": "a"})
            config = client.configs.create(name="page", data=b"hello")
            network = client.networks.create("front", driver="overlay", attachable=True)
            types = docker.types
            service = client.services.create(
                "shop/web:1", name="web", labels={"team": "a"}, networks=["front"],
                mode=types.ServiceMode("replicated", 2),
                secrets=[types.SecretReference(secret.id, "key")],
                configs=[types.ConfigReference(config.id, "page")])
            assert [found.name for found in client.services.list(filters={"label": "team=a"})] == ["web"]
            service.reload()
            service.update(env=["A=1"])
            service.reload()
            spec = service.attrs["Spec"]["TaskTemplate"]["ContainerSpec"]
            assert spec["Env"] == ["A=1"], spec
            assert spec["Secrets"][0]["SecretName"] == "key", spec
            service.scale(3)
            assert client.nodes.list(filters={"role": "manager"})[0].attrs["ManagerStatus"]["Leader"]
            assert client.swarm.attrs["JoinTokens"]["Worker"].startswith("SWMTKN-1-")
            service.remove()
            network.remove()
            secret.remove()
            assert client.services.list() == []
            """;

    private static final String PROMETHEUS = """
            scrape_configs:
              - {job_name: services, dockerswarm_sd_configs: [{host: "unix://SOCKET", role: services, refresh_interval: 1s}]}
              - {job_name: tasks, dockerswarm_sd_configs: [{host: "unix://SOCKET", role: tasks, refresh_interval: 1s}]}
              - {job_name: nodes, dockerswarm_sd_configs: [{host: "unix://SOCKET", role: nodes, refresh_interval: 1s}]}
            """;

    @TempDir
    private Path directory;

    private LocalDaemon daemon;
    private Path socket;

    @BeforeEach
    void start() {
        daemon = new LocalDaemon(directory, "m");
        daemon.init();
        socket = directory.resolve("m").resolve("run").resolve("docker.sock");
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private String run(List<String> command) throws Exception {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("HOME", directory.toString());
        var process = builder.start();
        process.getOutputStream().close();
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return text;
    }

    @Test
    void theSdkForPythonMakesItsEverydayCalls() throws Exception {
        var python = Path.of("/usr/bin/python3").toString();
        var _ = run(List.of(python, "-c", EVERYDAY_CALLS, "unix://" + socket));
    }

    @Test
    void ansibleCreatesAServiceOnce() throws Exception {
        var service = "docker_host=unix://" + socket
                + " api_version=1.41 name=web image=shop/web:1 replicas=2 resolve_image=no";
        assertThat(ansible("docker_swarm_service", service)).contains("\"changed\": true");
        assertThat(ansible("docker_swarm_service", service)).contains("\"changed\": false");
        assertThat(ansible("docker_swarm_info", "docker_host=unix://" + socket + " api_version=1.41 services=yes"))
                .contains("\"docker_swarm_manager\": true", "\"Name\": \"web\"");
    }

    @Test
    void ansibleReportsNoChangeForASpecThatIsNotNormalized() throws Exception {
        var service = """
        {"docker_host": "unix://SOCKET", "api_version": "1.41", "name": "web", "image": "shop/web:1",
         "resolve_image": false, "replicas": 0, "env": ["B=1", "A=2"], "cap_add": ["sys_time", "NET_ADMIN"],
         "placement": {"constraints": ["node.role == manager"]},
         "mounts": [{"type": "volume", "source": "data", "target": "/data"}, {"type": "tmpfs", "target": "/t"}],
         "restart_config": {"condition": "any", "delay": "5s"}, "stop_grace_period": "10s",
         "update_config": {"parallelism": 1, "order": "stop-first"}}
        """.replace("SOCKET", socket.toString());
        Files.writeString(directory.resolve("play.yml"), """
        - hosts: localhost
          gather_facts: false
          tasks:
            - community.docker.docker_swarm_service: SERVICE
            - community.docker.docker_swarm_service: SERVICE
        """.replace("SERVICE", service.replace('\n', ' ')));
        var playbook = Commands.path("ansible-playbook", "ansible");
        assertThat(run(List.of(playbook, "-e", "ansible_python_interpreter=/usr/bin/python3", "play.yml")))
                .containsPattern("ok=2 +changed=1 ");
    }

    private String ansible(String module, String arguments) throws Exception {
        return run(List.of(
                Commands.path("ansible", "ansible"),
                "localhost",
                "-e",
                "ansible_python_interpreter=/usr/bin/python3",
                "-m",
                "community.docker." + module,
                "-a",
                arguments));
    }

    @Test
    void prometheusDiscoversServicesTasksAndNodes() throws Exception {
        var docker = new DockerTool(socket, directory);
        docker.good("network", "create", "--driver", "overlay", "front");
        docker.good(
                "service", "create", "--detach", "--no-resolve-image", "--name", "web", "--network", "front", "a:1");
        Files.writeString(directory.resolve("prometheus.yml"), PROMETHEUS.replace("SOCKET", socket.toString()));
        int port = FreePorts.next();
        var command = new ArrayList<>(List.of(Commands.path("prometheus", "prometheus")));
        command.addAll(List.of("--config.file=prometheus.yml", "--storage.tsdb.path=data"));
        command.add("--web.listen-address=127.0.0.1:" + port);
        var process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
        try (var http = HttpClient.newHttpClient()) {
            Await.until(
                    "Prometheus has discovered all targets",
                    LocalDaemon.LIMIT,
                    () -> targets(http, port)
                            .containsAll(List.of(
                                    "\"__meta_dockerswarm_service_name\":\"web\"",
                                    "\"__meta_dockerswarm_task_desired_state\":\"running\"",
                                    "\"__meta_dockerswarm_node_manager_leader\":\"true\"")));
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    /** The discovered labels, exactly as they appear in the response. */
    private static List<String> targets(HttpClient http, int port) {
        try {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/targets"))
                    .build();
            var response =
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body();
            return List.of(response.split("[,{}]", -1));
        } catch (IOException notYet) {
            return List.of();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }
}
