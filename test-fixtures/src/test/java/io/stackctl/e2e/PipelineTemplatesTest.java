package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.node.LoopbackIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Runs the scripts of the GitHub Action and the GitLab template as their runners would, with the real CLI. */
@Tag("cluster")
class PipelineTemplatesTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path ACTION = PROJECT.resolve("ci/github/actions/stackctl");
    private static final String COMPOSE =
            "services:\n  web:\n    image: nginx:1\n    deploy:\n      update_config: {monitor: 100ms}\n";
    private static final String OFFLINE = "--resolve-image never";

    @TempDir
    private Path root;

    private String digest = "";

    private void prepare(LocalDaemon manager, LoopbackIssuer issuer, String provider) throws IOException {
        manager.init();
        var rule = "swarm trust add --provider " + provider + " --issuer " + issuer.url()
                + " --repository-id 42 --stack shop ";
        manager.good((rule + "review --role view").split(" ", -1));
        manager.good((rule + "main --role deploy --ref refs/heads/main --event push --workflow "
                        + (provider.equals("github") ? ".github/workflows/deploy.yml" : ".gitlab-ci.yml"))
                .split(" ", -1));
        digest = manager.good("swarm", "ca", "--digest");
        Files.writeString(root.resolve("compose.yaml"), COMPOSE);
    }

    private void assertExit(int code, Map<String, String> variables, String script) throws Exception {
        var log = root.resolve("job.log");
        var builder = new ProcessBuilder("sh", "-ec", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        builder.environment()
                .putAll(Map.of(
                        "TMPDIR",
                        root.toString(),
                        "STACKCTL_CONFIG",
                        root.resolve("config").toString()));
        builder.environment().merge("PATH", PROJECT.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
        var process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(code);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the job summary. */
    private String action(int code, LocalDaemon manager, LoopbackIssuer issuer, String event, String ref)
            throws Exception {
        var action = YAMLMapper.shared().readTree(ACTION.resolve("action.yml"));
        var given =
                Map.of("host", "tcp://" + manager.address(), "ca-digest", digest, "stack", "shop", "options", OFFLINE);
        var summary = Files.writeString(root.resolve("summary.md"), "");
        var temporary = Files.createDirectories(root.resolve("runner"));
        var variables = new HashMap<>(issuer.githubRunner(Map.of("event_name", event, "ref", ref)));
        variables.putAll(Map.of(
                "GITHUB_ACTIONS",
                "true",
                "GITHUB_EVENT_NAME",
                event,
                "GITHUB_ACTION_PATH",
                ACTION.toString(),
                "GITHUB_STEP_SUMMARY",
                summary.toString(),
                "RUNNER_TEMP",
                temporary.toString()));
        var step = action.at("/runs/steps/0");
        for (var variable : step.get("env").properties()) {
            var input = variable.getValue().asString().replaceAll("\\$\\{\\{ inputs\\.(.+) }}", "$1");
            variables.put(
                    variable.getKey(),
                    given.getOrDefault(
                            input, action.at("/inputs/" + input + "/default").asString("")));
        }
        assertExit(code, variables, step.get("run").asString());
        assertThat(temporary).isEmptyDirectory();
        return Files.readString(summary);
    }

    @Test
    void theActionPlansAPullRequestAndDeploysAMerge() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = new LocalDaemon(root, "m1")) {
            prepare(manager, issuer, "github");

            assertThat(action(0, manager, issuer, "pull_request", "refs/pull/7/merge"))
                    .contains("### shop", "to create")
                    .doesNotContain("Deployed");
            assertThat(action(1, manager, issuer, "push", "refs/heads/other"))
                    .contains("**Deploy failed** with exit code 1");
            assertThat(manager.good("ls", "--format", "{{.Name}}")).isEmpty();
            assertThat(action(0, manager, issuer, "push", "refs/heads/main")).contains("### shop", "**Deployed.**");
            assertThat(manager.good("ls", "--format", "{{.Name}}")).isEqualTo("shop");

            Files.writeString(root.resolve("docker-compose.yml"), COMPOSE + "    privileged: true\n");
            assertThat(action(1, manager, issuer, "push", "refs/heads/main")).contains("**Plan failed**");
            assertThat(root.resolve("job.log"))
                    .content()
                    .containsPattern("::error file=docker-compose.yml,line=6,.*privileged mode");
        }
    }

    @Test
    void theGitlabTemplatePlansAMergeRequestAndDeploysTheDefaultBranch() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = new LocalDaemon(root, "m1")) {
            prepare(manager, issuer, "gitlab");
            var template = YAMLMapper.shared().readTree(PROJECT.resolve("ci/gitlab/stackctl.gitlab-ci.yml"));
            var audience = template.at("/.stackctl/id_tokens/STACKCTL_ID_TOKEN/aud")
                    .asString()
                    .replace("$STACKCTL_CA_DIGEST", digest);
            var variables = new HashMap<String, String>();
            template.get("variables")
                    .properties()
                    .forEach(variable ->
                            variables.put(variable.getKey(), variable.getValue().asString()));
            variables.putAll(Map.of(
                    "STACKCTL_HOST",
                    "tcp://" + manager.address(),
                    "STACKCTL_CA_DIGEST",
                    digest,
                    "STACKCTL_STACK",
                    "shop",
                    "STACKCTL_OPTIONS",
                    OFFLINE,
                    "CI_COMMIT_TITLE",
                    "--fix \"it\" $(now)"));

            for (var job :
                    List.of(Map.entry("stackctl-diff", "merge_request_event"), Map.entry("stackctl-deploy", "push"))) {
                assertThat(manager.good("ls", "--format", "{{.Name}}")).isEmpty();
                variables.put(
                        "STACKCTL_ID_TOKEN",
                        issuer.sign(issuer.gitlab(audience).claim("pipeline_source", job.getValue())));
                var lines = Stream.concat(
                        template.at("/.stackctl/before_script").valueStream(),
                        template.get(job.getKey()).get("script").valueStream());
                assertExit(0, variables, lines.map(JsonNode::asString).collect(Collectors.joining("\n")));
                assertThat(root.resolve("stackctl-plan.md")).content().contains("### shop");
            }
            assertThat(root.resolve("stackctl-deploy.xml")).content().contains("failures=\"0\"");
            assertThat(manager.good("history", "shop")).contains("main+302", "--fix \"it\" $(now)");

            variables.putAll(Map.of(
                    "STACKCTL_COMPOSE_FILES",
                    "",
                    "STACKCTL_OPTIONS",
                    OFFLINE + " --project",
                    "STACKCTL_ID_TOKEN",
                    issuer.sign(issuer.gitlab(audience))));
            Files.writeString(root.resolve("compose.override.yaml"), "services: {extra: {image: 'nginx:1'}}");
            assertExit(
                    0,
                    variables,
                    template.at("/.stackctl/before_script")
                            .valueStream()
                            .map(JsonNode::asString)
                            .collect(Collectors.joining("\n")));
            assertThat(root.resolve("stackctl-plan.md")).content().contains("extra");
        }
    }
}
