package io.stackctl.cli.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.convert.StackConverter;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.spec.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildPlanTest {
    private static final List<Node> NODES = List.of(node("intel", "x86_64"), node("pi", "aarch64"));

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeDockerfile() throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), "FROM scratch\n");
    }

    @Test
    void eachImageIsBuiltOnceAfterItsBaseForThePlatformsOfItsNodes() throws Exception {
        var targets = plan("""
                services:
                  app:
                    build: {additional_contexts: {base: "service:base"}}
                    deploy: {placement: {constraints: [node.id==pi]}}
                  base: {build: ., image: base}
                  same: {build: ., image: "base:latest"}
                """);
        assertThat(targets).map(BuildTarget::image).containsExactly("base:latest", "shop-app:latest");
        assertThat(targets.getFirst().localNames())
                .containsExactly("base:latest-linux-amd64", "base:latest-linux-arm64");
        assertThat(targets.getLast().platforms()).containsExactly("linux/arm64");
    }

    @Test
    void aBuildThatCannotWorkIsRefusedAtItsLine() {
        Map.of(
                        "{build: absent}", "is not a directory",
                        "{build: {dockerfile: absent}}", "does not exist",
                        "{build: {platforms: [linux/s390x]}}", "add linux/amd64 or linux/arm64",
                        "{build: {target: other}, image: base}", "in different ways")
                .forEach((service, message) -> assertThatThrownBy(
                                () -> plan("services:\n  base: {build: ., image: base}\n  web: " + service))
                        .hasMessageStartingWith("compose.yml:3:")
                        .hasMessageContaining(message));
    }

    @Test
    void secretValuesStayOutOfTheCommandLine() {
        var file = load("""
                services:
                  web:
                    build:
                      target: prod
                      args: [MODE=fast, NPM_TOKEN, UNSET, "INDEX=https://user:hidden@example.test/"]
                      secrets: [{source: token, target: npm}]
                secrets: {token: {environment: NPM_TOKEN}}
                """);
        var build = file.services().values().iterator().next().build().orElseThrow();
        var arguments = new BuildArguments(build, file.secrets(), service -> service);
        assertThat(arguments.options())
                .containsExactly(
                        "--target=prod",
                        "--build-arg=INDEX",
                        "--build-arg=MODE=fast",
                        "--build-arg=NPM_TOKEN",
                        "--secret=id=npm,type=env,env=STACKCTL_BUILD_SECRET_2",
                        "--",
                        directory.toString());
        assertThat(arguments.variables())
                .containsEntry("NPM_TOKEN", "hidden")
                .containsEntry("STACKCTL_BUILD_SECRET_2", "hidden");
    }

    private List<BuildTarget> plan(String yaml) throws CommandException {
        var file = load(yaml);
        var stack = StackConverter.convert("shop", file, new OneFile(directory, yaml), ComposeDialect.PROJECT)
                .stack();
        return BuildPlan.of(file, stack.orElseThrow(), NODES, _ -> true);
    }

    private ComposeFile load(String yaml) {
        return ComposeLoader.load(
                        List.of("compose.yml"),
                        Environment.of(Map.of("NPM_TOKEN", "hidden")),
                        new OneFile(directory, yaml),
                        ComposeDialect.PROJECT)
                .file()
                .orElseThrow();
    }

    private static Node node(String id, String architecture) {
        var node = NodeBuilder.node(id, 1L << 30, Instant.EPOCH);
        var old = node.description();
        var description = new Node.Description(
                id,
                new Platform("linux", architecture),
                old.nanoCpus(),
                old.memoryBytes(),
                old.generic(),
                1,
                old.engine());
        return new Node(
                node.id(),
                1,
                node.role(),
                node.availability(),
                node.labels(),
                description,
                node.status(),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    private record OneFile(Path directory, String text) implements io.stackctl.compose.Files {
        @Override
        public String workingDirectory() {
            return directory.toString();
        }

        @Override
        public Content read(String path) {
            return new Content.Found(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
