package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cluster a command changes, and how it says so. Docker's addresses are only compared, never connected to. */
@Tag("slow")
class TargetTest {
    private static final String OTHER = "tcp://192.0.2.7:2376";
    private static final String NAMED = ProcessRun.CLUSTER_LINE;

    @TempDir
    private Path directory = Path.of("");

    private final Map<String, String> variables = new HashMap<>();
    private ProcessCluster cluster;
    private String deploy = "";

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("app:1");
        variables.put("STACKCTL_CONFIG", directory.resolve("config").toString());
        variables.put("DOCKER_CONFIG", directory.resolve("docker").toString());
        var file = Files.writeString(
                directory.resolve("shop.yml"),
                "services: {web: {image: 'app:1', deploy: {update_config: {monitor: 1ms}}}}");
        deploy = "deploy -c " + file + " shop";
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(int code, String line) {
        var result = ProcessRun.with(cluster, variables, line.split(" ", -1));
        assertThat(result.code()).as("%s: %s", line, result).isEqualTo(code);
        return result;
    }

    @Test
    void anEmptySelectorIsAnErrorUnlessAnotherOverridesIt() {
        assertThat(run(1, "--context= " + deploy).err()).contains("--context is empty");
        assertThat(run(1, deploy + " -H ").err()).contains("--host is empty");
        for (var name : new String[] {"STACKCTL_HOST", "STACKCTL_CONTEXT"}) {
            variables.put(name, "");
            assertThat(run(1, deploy).err()).contains(name + " is empty");
            run(1, "context show");
            run(0, "--context default ls");
        }
        assertThat(cluster.state().services().size()).isZero();

        variables.put("STACKCTL_CONTEXT", "default");
        run(0, deploy);
    }

    @Test
    void dockersHostAloneChangesNoOtherCluster() {
        run(0, deploy);
        var services = cluster.state().specs();
        variables.put("DOCKER_HOST", OTHER);

        for (var line : new String[] {
            deploy + "2",
            "rm shop",
            "service scale shop_web=2",
            "exec shop_web true",
            "swarm join-token --rotate worker"
        }) {
            assertThat(run(1, line).err()).contains("DOCKER_HOST is " + OTHER, "nothing was changed");
        }

        assertThat(cluster.state().specs()).isEqualTo(services);
        run(0, "ps shop");
        run(0, deploy.replace("deploy ", "diff "));
        run(0, "--context default " + deploy);
        variables.put("STACKCTL_CONTEXT", "default");
        run(0, deploy);
    }

    @Test
    void dockersHostMayBeALocalEngineTheSameHostOrANode() throws IOException {
        var node = run(0, "node ls -q").out().strip();
        run(0, "node update --label-add stackctl.public-address=192.0.2.8 " + node);
        Files.createFile(directory.resolve("stackctl.sock"));
        run(0, "context create here --host unix://" + directory.resolve("stackctl.sock"));
        run(0, "context create far --host ssh://admin@192.0.2.9");
        for (var host : new String[] {
            "", "unix://" + directory.resolve("engine/docker.sock"), "tcp://127.0.0.1:2375", "tcp://192.0.2.8:2376"
        }) {
            variables.put("DOCKER_HOST", host);
            run(0, deploy);
        }

        variables.put("DOCKER_HOST", "unix://" + directory.resolve("docker.sock"));
        run(0, "context use here");
        run(0, deploy);

        variables.put("DOCKER_HOST", "ssh://root@192.0.2.9");
        run(1, deploy);
        run(0, "context use far");
        run(0, deploy);
    }

    @Test
    void dockersContextIsJudgedByItsEndpoint() throws Exception {
        variables.put("DOCKER_CONTEXT", "staging");
        assertThat(run(1, deploy).err()).contains("DOCKER_CONTEXT is staging");

        storeDockerContext("staging", OTHER);
        assertThat(run(1, deploy).err()).contains("DOCKER_CONTEXT is staging (" + OTHER + ")");

        storeDockerContext("staging", "unix://" + directory.resolve("desktop/docker.sock"));
        run(0, deploy);
    }

    private void storeDockerContext(String name, String host) throws Exception {
        var id = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)));
        Files.writeString(
                Files.createDirectories(directory.resolve("docker/contexts/meta/" + id))
                        .resolve("meta.json"),
                "{\"Name\":\"%s\",\"Metadata\":{},\"Endpoints\":{\"docker\":{\"Host\":\"%s\"}}}".formatted(name, host));
    }

    @Test
    void aChangeNamesItsClusterOnceUnlessItIsQuiet() {
        assertThat(run(0, deploy).err()).containsOnlyOnce(NAMED);
        assertThat(run(0, "network create edge").err()).isEqualTo(NAMED);
        assertThat(run(0, "ls").err()).isEmpty();
        assertThat(run(0, "service scale -dq shop_web=2").err()).doesNotContain("Cluster");
        assertThat(run(0, deploy + " --progress json").err()).doesNotContain("Cluster");
    }
}
