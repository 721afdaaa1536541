package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.store.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Deploys one stack with the real CLI to a real manager, and checks whether each deploy is refused. */
final class DeployedShop implements AutoCloseable {
    private static final Pattern TOKEN = Pattern.compile("--accept (\\S+)");

    final Map<String, String> variables = new HashMap<>();
    final ProcessCluster cluster;
    String name = "shop";
    String stdin = "";

    private final Path directory;

    DeployedShop(Path directory) throws Exception {
        this(directory, new ProcessCluster(directory));
    }

    DeployedShop(Path directory, ProcessCluster cluster) throws Exception {
        this.directory = directory;
        this.cluster = cluster;
        for (int tag = 0; tag < 100; tag++) {
            cluster.engine().addImage("app:" + tag);
        }
        cluster.upgradeAgent();
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        // The client has no local images.
        Files.setPosixFilePermissions(
                write("docker", "#!/bin/sh\nexit 1\n"), PosixFilePermissions.fromString("rwx------"));
    }

    Path write(String file, String text) throws IOException {
        return Files.writeString(directory.resolve(file), text);
    }

    /** In {@code line}, an {@code @} stands for the directory. */
    ProcessRun run(String line) {
        var environment = new HashMap<>(variables);
        environment.put("PATH", directory.toString());
        String arguments = line.replace("@", directory + "/") + " " + name;
        return ProcessRun.reading(stdin, cluster, environment, arguments.split(" +", -1));
    }

    ProcessRun deploy(String options) {
        return run("deploy --detach --resolve-image never " + options);
    }

    void passes(String options) {
        ProcessRun result = deploy(options);
        assertThat(result.code()).as("%s %s: %s", name, options, result).isZero();
    }

    /** Checks that the deploy is refused for exactly these tokens, and that it changes nothing. */
    ProcessRun refuses(String options, String... tokens) {
        StackRevision before = revision();
        ProcessRun result = deploy(options);
        assertThat(result.code()).as("%s %s: %s", name, options, result).isEqualTo(8);
        assertThat(TOKEN.matcher(result.err()).results().map(match -> match.group(1)))
                .as("%s %s: %s", name, options, result)
                .containsExactlyInAnyOrder(tokens);
        assertThat(revision().with(before.result())).isEqualTo(before);
        return result;
    }

    /** Also checks that the tokens work, and that they are needed only once. */
    void refusesUntilAccepted(String options, String... tokens) {
        refuses(options, tokens);
        passes(options + " --accept " + String.join(" --accept ", List.of(tokens)));
        passes(options);
    }

    Stack stack() {
        return cluster.state()
                .stacks()
                .values()
                .filter(stack -> stack.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    StackRevision revision() {
        return stack().current().orElseThrow();
    }

    void awaitSettled() throws InterruptedException {
        Await.until(
                "the release has settled",
                Duration.ofMinutes(1),
                () -> revision().result() == StackRevision.Result.SETTLED);
    }

    /** Leaves the stack as a deploy of 1.5.0 would have. */
    void forgetInputs() throws InterruptedException {
        awaitSettled();
        Stack stack = stack();
        cluster.commitElsewhere(
                new Change.RemoveDeployRecord(name),
                new Change.PutStack(stack.withRevisions(stack.revisions().stream()
                        .map(revision -> revision.withInputs(new TreeMap<>()))
                        .toList())));
        Await.until(
                "the record is gone",
                Duration.ofMinutes(1),
                () -> revision().inputs().isEmpty());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
