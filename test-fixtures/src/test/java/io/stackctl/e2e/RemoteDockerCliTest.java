package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Docker CLI works against a stackctl cluster remotely, with a client certificate that the cluster issued. */
@Tag("e2e")
class RemoteDockerCliTest {
    @TempDir
    private Path directory;

    private final int port = FreePorts.next();
    private LocalDaemon daemon;

    @BeforeEach
    void start() {
        daemon = LocalDaemon.withPort(directory, "m", port);
        daemon.init();
        daemon.good("swarm", "client", "create", "laptop", "--role", "admin", "--docker-certs", certificates());
        Await.until("the port is open", LocalDaemon.LIMIT, this::isOpen);
    }

    private boolean isOpen() {
        try (var connection = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return connection.isConnected();
        } catch (IOException _) {
            return false;
        }
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private String certificates() {
        return directory.resolve("certificates").toString();
    }

    private DockerTool.Run run(List<String> global, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(Commands.path("docker", "docker.io")));
        command.addAll(global);
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("DOCKER_CONFIG", directory.resolve("config").toString());
        builder.environment().put("DOCKER_CERT_PATH", certificates());
        var process = builder.start();
        process.getOutputStream().close();
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new DockerTool.Run(process.waitFor(), text.strip());
    }

    private List<String> host(String name) {
        return List.of("--tlsverify", "-H", "tcp://" + name + ":" + port);
    }

    private String good(List<String> global, String... arguments) throws Exception {
        var run = run(global, arguments);
        assertThat(run.code())
                .as(String.join(" ", arguments) + "\n" + run.text())
                .isZero();
        return run.text();
    }

    @Test
    void aCertificateOpensTheSwarmUntilItIsRevoked() throws Exception {
        good(host("localhost"), "service", "create", "--detach", "--no-resolve-image", "--name", "web", "shop/web:1");
        assertThat(good(host("127.0.0.1"), "service", "ls", "--format", "{{.Name}}"))
                .isEqualTo("web");

        var files = certificates();
        good(
                List.of(),
                "context",
                "create",
                "shop",
                "--docker",
                "host=tcp://localhost:" + port + ",ca=" + files + "/ca.pem,cert=" + files + "/cert.pem,key=" + files
                        + "/key.pem");
        assertThat(good(List.of("--context", "shop"), "node", "ls", "--format", "{{.ManagerStatus}}"))
                .isEqualTo("Leader");
        assertThat(run(host("localhost"), "swarm", "leave", "--force").text())
                .contains("a remote client cannot make a node leave the swarm");

        daemon.good("swarm", "client", "rm", "laptop");
        var refused = run(host("localhost"), "service", "ls");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.text()).contains("was revoked", "stackctl swarm client create");
    }

    @Test
    void noOtherCallerGetsIn() throws Exception {
        var withoutOne = run(
                List.of(
                        "--tls",
                        "--tlscacert",
                        certificates() + "/ca.pem",
                        "--tlscert",
                        "",
                        "--tlskey",
                        "",
                        "-H",
                        "tcp://localhost:" + port),
                "service",
                "ls");
        assertThat(withoutOne.code()).as(withoutOne.text()).isNotZero();
        assertThat(withoutOne.text()).contains("certificate");
        var again =
                daemon.query("swarm", "client", "create", "other", "--role", "admin", "--docker-certs", certificates());
        assertThat(again.err()).endsWith("ca.pem already exists: choose another directory\n");
        assertThat(daemon.good("swarm", "client", "ls", "--format", "{{.Name}}"))
                .isEqualTo("laptop");
    }
}
