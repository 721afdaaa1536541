package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.ContainerState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Text from users and containers, in every free field, cannot control a terminal, a CI runner or a Markdown page. */
@Tag("slow")
class HostileTextTest {
    private static final String HOSTILE =
            "evil\u001b[2J\u001b]0;title\u0007\u009b1m\rback\n```\n::error::forged\n ##[error]forged\tend";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    @BeforeAll
    static void fillEveryFreeField() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("app:1");
        cluster.engine().warn(HOSTILE);
        var label = "note=" + HOSTILE;
        var content = Files.writeString(directory.resolve("content"), HOSTILE).toString();
        good("deploy", "-d", "--resolve-image", "never", "-m", HOSTILE, "-c", file("stack.yml", HOSTILE), "demo");
        good("node", "update", "--label-add", label, node());
        good("network", "create", "--label", label, "edge");
        good("secret", "create", "--label", label, "hidden", content);
        good("config", "create", "--label", label, "plain", content);
        var task = Await.value(
                "a running task",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .filter(it -> it.phase().started()
                                && cluster.engine().starts(it.id().value()) > 0)
                        .map(it -> it.id().value())
                        .findFirst());
        HOSTILE.lines().forEach(line -> cluster.engine().write(task, line, false));
        cluster.engine().health(task, ContainerState.Health.UNHEALTHY, HOSTILE);
        Await.until(
                "the failure is an event",
                LIMIT,
                () -> good("events").contains("evil\\u001b") && good("events").contains("unhealthy"));
        file("stack.yml", HOSTILE + "hunter2");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String file(String name, String text) throws Exception {
        return Files.writeString(directory.resolve(name), """
                services:
                  web:
                    image: app:1
                    entrypoint: [@]
                    command: [@]
                    environment: {NOTE: @}
                    labels: {note: @}
                    healthcheck: {test: [CMD, @]}
                    logging: {driver: json-file, options: {tag: @}}
                    volumes: ["store:/store"]
                    deploy:
                      labels: {note: @, "::error::key##[error]": a}
                      restart_policy: {condition: none}
                volumes:
                  store: {driver_opts: {o: @}}
                """.replace(
                        "@", JsonMapper.shared().writeValueAsString(text).replace("\u009b", "\\u009b")))
                .toString();
    }

    private static String good(String... arguments) {
        var run = ProcessRun.with(cluster, Map.of("USER", HOSTILE), arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private static String node() {
        return cluster.state().nodes().values().findFirst().orElseThrow().id().value();
    }

    private static String[] arguments(String line) {
        return line.replace("NODE", node())
                .replace("FILE", directory.resolve("stack.yml").toString())
                .split(" ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ps demo",
                "ps --no-trunc demo",
                "ps -o json demo",
                "ps -o yaml demo",
                "ps --format raw demo",
                "ps --format {{.Error}} demo",
                "service ps --no-trunc demo_web",
                "node ps --no-trunc NODE",
                "events",
                "events --format json",
                "events --format {{.Message}}",
                "history demo",
                "history -o yaml demo",
                "logs demo_web",
                "logs --raw --tail 3 demo_web",
                "export demo",
                "inspect demo_web",
                "inspect --pretty demo_web",
                "service inspect --pretty demo_web",
                "service inspect -o yaml demo_web",
                "service inspect --format {{.Spec.Labels.note}} demo_web",
                "node inspect --pretty NODE",
                "node inspect NODE",
                "network inspect --pretty edge",
                "network ls --format {{.Labels}}",
                "secret inspect --pretty hidden",
                "secret ls -o yaml",
                "config inspect --pretty plain",
                "config ls --format {{.Labels}}",
                "config -c FILE",
                "convert -c FILE demo",
                "diff --show-values --resolve-image never -c FILE demo",
                "diff --show-values --resolve-image never -o json -c FILE demo",
                "diff --resolve-image never -o markdown --show-values -c FILE demo"
            })
    void noOutputHasAControlCharacterOrARunnerCommand(String line) {
        var run = ProcessRun.with(cluster, Map.of("GITHUB_ACTIONS", "true"), arguments(line));

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out() + run.err()).containsAnyOf("evil", "forged");
        assertHarmless(run.out() + run.err());
    }

    @Test
    void errorsThatQuoteTheirInputAreEscapedToo() {
        for (var run : List.of(
                ProcessRun.of(cluster, "logs", HOSTILE),
                ProcessRun.of(cluster, HOSTILE),
                ProcessRun.of(cluster, "validate", "-c", HOSTILE))) {
            assertThat(run.err()).contains("evil");
            assertHarmless(run.err());
        }
    }

    private static void assertHarmless(String output) {
        assertThat(output)
                .doesNotContainPattern("[\\p{Cc}&&[^\\n\\t]]")
                .doesNotContainPattern("(?m)^\\s*::error::")
                .doesNotContain("##[");
    }

    @Test
    void documentsAndExtractedValuesKeepTheExactText() {
        var json = JsonMapper.shared().readTree(good("service", "inspect", "demo_web"));
        var yaml = new YAMLMapper().readTree(good("service", "inspect", "-o", "yaml", "demo_web"));
        var exported = new YAMLMapper().readTree(good("export", "demo"));
        var config = new YAMLMapper().readTree(good(arguments("config -c FILE")));

        assertThat(json.at("/0/Spec/Labels/note").asString()).isEqualTo(HOSTILE);
        assertThat(yaml.at("/0/Spec/Labels")).isEqualTo(json.at("/0/Spec/Labels"));
        assertThat(exported.at("/services/web/labels/note").asString()).isEqualTo(HOSTILE);
        assertThat(config.at("/services/web/labels/note").asString()).isEqualTo(HOSTILE + "hunter2");
        assertThat(good("service", "inspect", "-f", "{{.Spec.Labels.note}}", "demo_web"))
                .isEqualTo(HOSTILE + "\n");
    }

    @Test
    void aValueCannotAddARowToATableButATemplateMayAddColors() {
        assertThat(good("history", "demo").lines()).hasSize(2);
        assertThat(good("service", "ls", "--format", "\u001b[1m{{.Name}}")).isEqualTo("\u001b[1mdemo_web\n");
    }

    @Test
    void markdownNamesChangedFreeTextWithoutItsContentUnlessRequested() {
        var hidden = good(arguments("diff --resolve-image never -o markdown -c FILE demo"));
        var shown = good(arguments("diff --resolve-image never -o markdown --show-values -c FILE demo"));

        assertThat(hidden)
                .doesNotContain("hunter2", "evil")
                .contains(
                        "command ",
                        "entrypoint ",
                        "environment NOTE ",
                        "healthcheck.test ",
                        "labels note ",
                        "logging.options tag ",
                        "volumes /store ");
        assertThat(shown).contains("hunter2");
        assertThat(shown.lines().filter(line -> line.strip().startsWith("```"))).containsExactly("````diff", "````");
    }
}
