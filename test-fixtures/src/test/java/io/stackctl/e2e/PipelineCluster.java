package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.node.LoopbackIssuer;
import io.stackctl.fixtures.pipeline.GithubRunner;
import io.stackctl.fixtures.pipeline.GitlabRunner;
import io.stackctl.fixtures.pipeline.JobMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A manager that trusts the pipelines of one provider, and the jobs that deploy the stack shop to it. */
final class PipelineCluster implements AutoCloseable {
    static final String COMPOSE =
            "services:\n  web:\n    image: nginx:1\n    deploy:\n      update_config: {monitor: 100ms}\n";
    static final String OFFLINE = "--resolve-image never";
    private static final String JAVA = System.getProperty("java.home");

    record Job(String summary, String log) {}

    private final LocalDaemon manager;
    private final LoopbackIssuer issuer;
    private final JobMachine machine;
    private final GithubRunner github;
    private final GitlabRunner gitlab;
    private final String digest;

    PipelineCluster(Path root, JobMachine machine, String provider) throws Exception {
        this.machine = machine;
        github = new GithubRunner(machine);
        gitlab = new GitlabRunner(machine);
        manager = new LocalDaemon(root, "m1");
        issuer = new LoopbackIssuer();
        manager.init();
        var rule = "swarm trust add --provider " + provider + " --issuer " + issuer.url()
                + " --repository-id 42 --stack shop ";
        manager.good((rule + "review --role view").split(" ", -1));
        manager.good((rule + "main --role deploy --ref refs/heads/main --event push --workflow "
                        + (provider.equals("github") ? ".github/workflows/deploy.yml" : ".gitlab-ci.yml"))
                .split(" ", -1));
        digest = manager.good("swarm", "ca", "--digest");
        Files.writeString(Files.createDirectories(machine.workspace()).resolve("compose.yaml"), COMPOSE);
    }

    String stacks() {
        return manager.good("ls", "--format", "{{.Name}}");
    }

    String history() {
        return manager.good("history", "shop");
    }

    /** Runs the action of the given source tree, and expects the exit code. */
    Job action(int code, Path source, String event, String ref) throws Exception {
        var inputs =
                Map.of("host", "tcp://" + manager.address(), "ca-digest", digest, "stack", "shop", "options", OFFLINE);
        var variables = new HashMap<>(issuer.githubRunner(Map.of("event_name", event, "ref", ref)));
        variables.put("JAVA_HOME", JAVA);
        var result = github.run(source.resolve(GithubRunner.ACTION), event, ref, inputs, variables);
        assertThat(result.code()).as(result.output()).isEqualTo(code);
        assertThat(machine.root().resolve("_temp")).isEmptyDirectory();
        return new Job(Files.readString(github.summary()), result.output());
    }

    /** Runs the template's job for the pipeline source, and expects it to succeed. */
    Job template(String source, Map<String, String> given) throws Exception {
        var token = issuer.sign(issuer.gitlab(gitlab.audience(digest)).claim("pipeline_source", source));
        var variables = new HashMap<>(Map.of(
                "JAVA_HOME", JAVA,
                "STACKCTL_HOST", "tcp://" + manager.address(),
                "STACKCTL_CA_DIGEST", digest,
                "STACKCTL_STACK", "shop",
                "STACKCTL_OPTIONS", OFFLINE,
                "STACKCTL_ID_TOKEN", token));
        variables.putAll(given);
        var result = source.equals("push") ? gitlab.push(variables) : gitlab.mergeRequest(variables);
        assertThat(result.code()).as(result.output()).isZero();
        return new Job(Files.readString(machine.workspace().resolve("stackctl-plan.md")), result.output());
    }

    @Override
    public void close() {
        try (issuer) {
            manager.close();
        }
    }
}
