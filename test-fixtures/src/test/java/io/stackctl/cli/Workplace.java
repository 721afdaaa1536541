package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A Git repository, a cluster, and this process's working directory, which can become a fresh shallow clone at any time. */
final class Workplace implements AutoCloseable {
    static final String FAST = "x-drain: 0s, deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}";

    final Map<String, String> variables = new HashMap<>();
    final ProcessCluster cluster;

    private final Path here = Path.of("").toAbsolutePath();
    private final Path origin = here.resolveSibling("origin");
    private final DeployedShop shop;

    Workplace() throws Exception {
        shop = new DeployedShop(Files.createDirectories(here.resolveSibling("cluster")));
        cluster = shop.cluster;
        git(Files.createDirectories(origin), "init", "-q");
    }

    void commit(String file, String text) throws Exception {
        Files.createDirectories(origin.resolve(file).getParent());
        Files.writeString(origin.resolve(file), text);
        git(origin, "add", "-A");
        git(
                origin,
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@example.com",
                "commit",
                "-q",
                "--allow-empty",
                "-m",
                "change");
    }

    /** Also clears the variables. */
    void freshClone() throws Exception {
        try (Stream<Path> files = Files.walk(here)) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        git(here, "clone", "-q", "--depth", "1", origin.toUri().toString(), ".");
        variables.clear();
    }

    void write(String file, String text) throws IOException {
        Files.writeString(here.resolve(file), text);
    }

    ProcessRun run(int code, String line) {
        var environment = new HashMap<>(variables);
        environment.put("PATH", here.resolveSibling("cluster").toString());
        ProcessRun result = ProcessRun.with(cluster, environment, line.strip().split(" +", -1));
        assertThat(result.code()).as("%s with %s: %s", line, variables, result).isEqualTo(code);
        return result;
    }

    ProcessRun deploy(int code, String options) {
        return run(code, "deploy --detach --resolve-image never " + options);
    }

    /** The environment of the service's current spec. */
    List<String> environment(String service) {
        var state = cluster.state();
        return state.spec(state.services()
                        .values()
                        .filter(found -> found.name().equals(service) && !found.removing())
                        .findFirst()
                        .orElseThrow())
                .container()
                .command()
                .environment();
    }

    private static void git(Path directory, String... arguments) throws Exception {
        var builder = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        Process git = builder.start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
    }

    @Override
    public void close() {
        shop.close();
    }
}
