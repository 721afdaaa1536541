package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.StackRevision;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that do more than submit a deploy meet the gate in time, and can get past it. */
@Tag("slow")
class GatePathsTest {
    private static final String FAST = "x-drain: 0s, deploy: {update_config: {monitor: 1ms}}";
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String OVERLAPPING = """
            name: shop
            services:
              web: {image: 'app:1', volumes: ['uploads:/uploads'], deploy: {update_config: {order: start-first, monitor: 1ms}}}
              tool: {image: 'app:1', depends_on: [web]}
            volumes: {uploads: {}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private volatile boolean registryIsDown;
    private DeployedShop shop;

    @BeforeEach
    void start() throws Exception {
        shop = new DeployedShop(directory, new ProcessCluster(directory, (image, _) -> lookUp(image)));
    }

    private Optional<RegistryImage> lookUp(String image) throws RuntimeFailure {
        if (registryIsDown) {
            throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "connection refused");
        }
        return image.equals("app:latest") ? Optional.of(new RegistryImage(DIGEST, List.of())) : Optional.empty();
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void theHeadingNamesTheCluster() throws IOException {
        shop.write("shop.yml", OVERLAPPING);
        assertThat(shop.deploy("--project -c @shop.yml").err())
                .contains("refused on cluster default; nothing was changed\n");
    }

    @Test
    void aTagThatCannotBeLookedUpFailsBeforeTheBackup() throws IOException {
        shop.write(
                "shop.yml",
                "services: {db: {image: 'app:latest', volumes: ['data:/data'], " + FAST + "}}\nvolumes: {data: {}}");
        assertThat(shop.run("deploy --detach -c @shop.yml").code()).isZero();
        registryIsDown = true;

        ProcessRun failed = shop.run("deploy --detach --backup -c @shop.yml");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.out() + failed.err())
                .contains("nothing was changed", "--resolve-image changed")
                .doesNotContain("back");
    }

    @Test
    void aRefusedDeployMovesNoTagInTheRegistry() throws IOException {
        Path calls = directory.resolve("calls");
        shop.write(
                "docker",
                "#!/bin/sh\necho \"$@\" >> " + calls + "\n[ \"$1\" = push ] && echo 'latest: digest: " + DIGEST
                        + " size: 1'\n[ \"$2\" = inspect ] && echo '[{\"Id\": \"sha256:1\", \"RepoDigests\": [\"app@"
                        + DIGEST + "\"]}]'\nexit 0\n");
        shop.write("calls", "");
        shop.write("Dockerfile", "FROM scratch\n");
        shop.write(
                "shop.yml",
                "services: {web: {image: 'app:latest', build: {context: ., args: {API: '${API}'}}, " + FAST + "}}");
        shop.variables.put("API", "https://shop.example");
        shop.passes("--project --push -c @shop.yml");
        shop.passes("--project --push -c @shop.yml");

        shop.write("calls", "");
        shop.variables.put("API", "");
        shop.refuses("--project --push -c @shop.yml", "empty:API");
        assertThat(Files.readString(calls)).doesNotContain("push");

        shop.passes("--project --push -c @shop.yml --accept empty:API");
        assertThat(Files.readString(calls)).contains("push -- app:latest");
        shop.passes("--project --push -c @shop.yml");
    }

    @Test
    void aOneOffCommandNeitherMeetsNorHidesTheOverlapOfItsService() throws IOException {
        shop.write("shop.yml", OVERLAPPING);
        ProcessRun run = runOnce("web");
        assertThat(run.code()).as("%s", run).isZero();
        assertThat(shop.deploy("--project -c @shop.yml").err()).contains("--accept overlap:shop_web");
    }

    @Test
    void theFileAcceptsTheHazardOfAOneOffCommandsDependency() throws IOException {
        shop.write("shop.yml", "services: {other: {image: 'app:1', " + FAST + "}}");
        shop.passes("--project -c @shop.yml");
        shop.write("shop.yml", OVERLAPPING);
        ProcessRun refused = runOnce("tool");
        assertThat(refused.code()).as("%s", refused).isEqualTo(8);
        String advice = "x-accept: [\"overlap:shop_web\"]";
        assertThat(refused.err()).contains(advice);

        shop.write("shop.yml", OVERLAPPING + advice);
        ProcessRun accepted = runOnce("tool");
        assertThat(accepted.code()).as("%s", accepted).isZero();
    }

    private ProcessRun runOnce(String service) {
        shop.name = service;
        ProcessRun run = shop.run("run --detach -c @shop.yml");
        shop.name = "shop";
        return run;
    }

    @Test
    void thePreviousCommitMayLackWhatTheLastOneAdded() throws Exception {
        shop.write("shop.yml", "services: {web: {image: 'app:1', " + FAST + "}}");
        shop.write("cache.yml", "services: {web: {environment: {CACHE: redis}}}");
        commit();
        shop.passes("-c @shop.yml");
        shop.awaitSettled();
        commit();
        shop.passes("-c @shop.yml -c @cache.yml");
        shop.awaitSettled();
        shop.refuses("-c @shop.yml", "input:cache.yml");

        git("checkout", "-q", "HEAD~1");
        shop.write("shop.yml", "services: {web: {image: 'app:2', " + FAST + "}}");
        shop.refuses("-c @shop.yml", "input:cache.yml");
        git("checkout", "-q", "shop.yml");
        shop.passes("-c @shop.yml");
    }

    @Test
    void thePreviousCommitReturnsToItsVolumeOnlyAfterAFailure() throws Exception {
        String file =
                "services: {db: {image: 'app:${TAG:-1}', volumes: ['NAME:/data'], " + FAST + "}}\nvolumes: {NAME: {}}";
        shop.write("shop.yml", file.replace("NAME", "old"));
        commit();
        shop.passes("-c @shop.yml");
        shop.awaitSettled();
        shop.write("shop.yml", file.replace("NAME", "new"));
        commit();
        shop.passes("-c @shop.yml --accept detach:shop_old");
        shop.awaitSettled();
        git("checkout", "-q", "HEAD~1");
        shop.refuses("-c @shop.yml", "detach:shop_new");

        git("checkout", "-q", "-");
        shop.write("shop.yml", file.replace("NAME", "newest").replace(":-1", ":-missing"));
        commit();
        shop.passes("-c @shop.yml --accept detach:shop_new --on-failure pause");
        Await.until(
                "the release has paused",
                Duration.ofMinutes(1),
                () -> shop.revision().result() != StackRevision.Result.ROLLING);
        git("checkout", "-q", "HEAD~1");
        shop.passes("-c @shop.yml");
    }

    private void commit() throws Exception {
        git("init", "-q");
        git("add", "shop.yml");
        git("commit", "-q", "--allow-empty", "-m", "release");
    }

    private void git(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of("git", "-c", "user.name=test", "-c", "user.email=test@example.com"));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("git.log").toFile())
                .start();
        assertThat(git.waitFor()).as("%s", command).isZero();
    }
}
