package io.stackctl.e2e;

import static io.stackctl.fixtures.pipeline.JobMachine.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.pipeline.JobMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts of the GitHub Action and the GitLab template as their runners would, with the real CLI. */
@Tag("cluster")
class PipelineTemplatesTest {
    @TempDir
    private Path root;

    private JobMachine machine() {
        return new JobMachine(root, PROJECT.resolve("bin") + ":" + System.getenv("PATH"), List.of());
    }

    @Test
    void theActionPlansAPullRequestAndDeploysAMerge() throws Exception {
        try (var cluster = new PipelineCluster(root, machine(), "github")) {
            assertThat(cluster.action(0, PROJECT, "pull_request", "refs/pull/7/merge")
                            .summary())
                    .contains("### shop", "to create")
                    .doesNotContain("Deployed");
            assertThat(cluster.action(1, PROJECT, "push", "refs/heads/other").summary())
                    .contains("**Deploy failed** with exit code 1");
            assertThat(cluster.stacks()).isEmpty();
            assertThat(cluster.action(0, PROJECT, "push", "refs/heads/main").summary())
                    .contains("### shop", "**Deployed.**");
            assertThat(cluster.stacks()).isEqualTo("shop");

            Files.writeString(
                    machine().workspace().resolve("docker-compose.yml"),
                    PipelineCluster.COMPOSE + "    privileged: true\n");
            var refused = cluster.action(1, PROJECT, "push", "refs/heads/main");
            assertThat(refused.summary()).contains("**Plan failed**");
            assertThat(refused.log()).containsPattern("::error file=docker-compose.yml,line=6,.*privileged mode");
        }
    }

    @Test
    void theGitlabTemplatePlansAMergeRequestAndDeploysTheDefaultBranch() throws Exception {
        try (var cluster = new PipelineCluster(root, machine(), "gitlab")) {
            var title = Map.of("CI_COMMIT_TITLE", "--fix \"it\" $(now)");
            for (var source : List.of("merge_request_event", "push")) {
                assertThat(cluster.stacks()).isEmpty();
                assertThat(cluster.template(source, title).summary()).contains("### shop");
            }
            var workspace = machine().workspace();
            assertThat(workspace.resolve("stackctl-deploy.xml")).content().contains("failures=\"0\"");
            assertThat(cluster.history()).contains("main+302", "--fix \"it\" $(now)");

            Files.writeString(workspace.resolve("compose.override.yaml"), "services: {extra: {image: 'nginx:1'}}");
            var project = Map.of("STACKCTL_OPTIONS", PipelineCluster.OFFLINE + " --project");
            assertThat(cluster.template("merge_request_event", project).summary())
                    .contains("extra");
        }
    }
}
