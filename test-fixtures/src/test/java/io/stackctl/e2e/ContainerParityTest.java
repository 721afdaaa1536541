package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a running container with that of Compose and of swarm mode: at its start, after a crash and after a restart. */
@Tag("clients")
class ContainerParityTest {
    private static final Path FILES =
            Path.of("src/test/resources/container-parity").toAbsolutePath();

    @TempDir
    static Path root;

    private static ComposeRunner docker;
    private static ClusterRunner stackctl;

    @BeforeAll
    static void start() throws IOException {
        // Swarm mode refuses live-restore, which the lab enables by default.
        docker = ComposeRunner.on(Lab.start(1, List.of()), root.resolve("docker"));
        Lab lab = Lab.start(1);
        stackctl = ClusterRunner.on(lab, lab.hosts().getFirst(), root.resolve("stackctl"));
    }

    @AfterAll
    static void stop() {
        try {
            stackctl.cluster().close();
        } finally {
            docker.lab().close();
        }
    }

    @Test
    void aProjectsContainerIsThatOfCompose() throws IOException {
        String up = "COMPOSE_FILE=common.yml:project.yml; export COMPOSE_FILE; up";
        compare(observe(docker, "shop", up), observe(stackctl, "shop", up), DeliberateDifference.OF_PROJECT_CONTAINERS);
    }

    @Test
    void aStacksContainerIsThatOfSwarmMode() throws IOException {
        String deploy = " deploy --resolve-image never -c common.yml -c stack.yml mall";
        String init = "docker swarm init --advertise-addr "
                + docker.lab().hosts().getFirst().address();
        compare(
                observe(docker, "mall", init + "; docker stack" + deploy),
                observe(stackctl, "mall", "tool" + deploy),
                DeliberateDifference.OF_STACK_CONTAINERS);
    }

    private static Map<String, String> observe(ProjectRunner runner, String name, String deploy) throws IOException {
        Path project = Files.createDirectories(runner.directory().resolve(name));
        runner.output(project, """
                cp '%s'/* .; mkdir data theme; echo text | tee token private.conf script >theme/style.css
                chmod 600 token private.conf; chmod 755 script; chown -R 1000:1000 .
                """.formatted(FILES) + deploy);

        var facts = new TreeMap<String, String>();
        var hostnames = new TreeSet<String>();
        String running = "";
        for (String stage : List.of("start", "crash", "restart")) {
            String before = running;
            if (!stage.equals("start")) {
                runner.output(
                        project,
                        (stage.equals("crash") ? "api exec %s kill 1 || true" : "api restart %s")
                                .formatted(before.split(" ", -1)[0]));
            }
            running = Await.value(
                    name + " is healthy after the " + stage,
                    LabCluster.LIMIT,
                    () -> Optional.of(runner.script(
                                            project,
                                            "api inspect -f '{{.Id}} {{.Config.Hostname}} {{.State.StartedAt}} {{.State.Health.Status}}' $(api ps -q -f health=healthy -f volume="
                                                    + name + "_state) | grep -v '^" + replaced(name, before)
                                                    + "' | head -1")
                                    .out()
                                    .strip())
                            // The listing can still show the health of the previous run.
                            .filter(line -> line.endsWith(" healthy")));
            hostnames.add(running.split(" ", -1)[1]);
            facts.put(stage + " / host names so far", Integer.toString(hostnames.size()));
            ContainerView.of(runner, project, running.split(" ", -1)[0])
                    .forEach((key, value) -> facts.put(stage + " / " + key, value));
        }
        return facts;
    }

    /** Matches the previous run. In a stack, the restarted container also runs again for a moment, but is no longer the task's. */
    private static String replaced(String name, String before) {
        return before.isEmpty() || name.equals("shop") ? before + "$" : before.split(" ", -1)[0];
    }

    private static void compare(
            Map<String, String> expected, Map<String, String> actual, List<DeliberateDifference> known) {
        List<String> differences = Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                .map(key -> key.replaceFirst("^\\w+ / (user \\d+\\.|inspect\\.)?", "") + ": "
                        + expected.getOrDefault(key, "(none)") + " <> " + actual.getOrDefault(key, "(none)"))
                .distinct()
                .sorted()
                .toList();
        List<String> patterns = known.stream()
                .flatMap(difference -> difference.patterns().stream())
                .toList();

        assertThat(differences.stream().filter(line -> patterns.stream().noneMatch(line::matches)))
                .as("unknown differences, as FACT: DOCKER <> STACKCTL")
                .isEmpty();
        assertThat(patterns.stream().filter(pattern -> differences.stream().noneMatch(line -> line.matches(pattern))))
                .as("no longer differences")
                .isEmpty();
    }
}
