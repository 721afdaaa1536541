package io.stackctl.e2e;

import static io.stackctl.fixtures.pipeline.JobMachine.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.pipeline.JobMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The action and the template build the CLI from the last commit, with downloads from Maven Central, and deploy with it twice. They run as an
 * ordinary user on a stand-in for a Mac: with BSD tar, without dpkg, rpm or binutils, and with a uname that says Darwin and arm64.
 */
@Tag("pipelines")
class PipelineBuildTest {
    private static final String BUILDING = "==> building";

    @TempDir
    private Path root;

    private JobMachine machine;
    private String commit = "";

    @BeforeEach
    void prepareMachine() throws Exception {
        var runner = Files.createDirectories(root.resolve("runner"));
        var bin = runner.resolve("bin");
        JobMachine.program(bin.resolve("uname"), "case ${1-} in -m) echo arm64 ;; *) echo Darwin ;; esac");
        var setup = new JobMachine(runner, System.getenv("PATH"), List.of());
        setup.shell("""
                cd ..
                for program in /usr/bin/*; do
                  case ${program##*/} in
                    apt* | dpkg* | rpm* | *-linux-gnu-* | ar | as | ld | nm | objcopy | objdump | readelf | strings | strip) ;;
                    tar | timeout | uname | sha256sum | stackctl | mvn) ;;
                    *) ln -s "$program" bin/ ;;
                  esac
                done
                ln -s "$(command -v bsdtar)" bin/tar
                ln -s "$(command -v mvn)" bin/mvn
                git -c init.defaultBranch=main init -q --bare stackctl.git
                git -C stackctl.git fetch -q --depth 1 'file://%1$s' HEAD:main
                mkdir -p _actions/tools/stackctl/v1
                git -C '%1$s' archive HEAD | tar -x -C _actions/tools/stackctl/v1
                chmod 755 ..
                chown -hR 65534:65534 .""", PROJECT);
        commit = setup.shell("git -C '%s' rev-parse HEAD", PROJECT);
        machine = new JobMachine(
                runner, bin.toString(), List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }

    /** JUnit would warn about each link that leads out of the directory. */
    @AfterEach
    void removeLinks() throws Exception {
        machine.shell("rm -r ../bin");
    }

    @Test
    void theActionBuildsItsOwnSourceOnce() throws Exception {
        var source = machine.root().resolve("_actions/tools/stackctl/v1");
        try (var cluster = new PipelineCluster(root, machine, "github")) {
            deployColdAndCached("action", cluster, () -> cluster.action(0, source, "push", "refs/heads/main"));
        }
    }

    @Test
    void theTemplateBuildsThePinnedCommitOnce() throws Exception {
        deployWithTemplate("template");
    }

    /** As in the template's default image. */
    @Test
    void rootOnLinuxBuildsNoRuntimeEither() throws Exception {
        machine = new JobMachine(machine.root(), machine.path(), List.of());
        machine.shell("chown -R 0:0 ../stackctl.git && ln -sf /usr/bin/uname /usr/bin/tar ../bin");
        deployWithTemplate("template as root on Linux");
    }

    private void deployWithTemplate(String name) throws Exception {
        var variables = Map.of(
                "STACKCTL_SOURCE_REPOSITORY",
                "file://" + machine.root().resolve("stackctl.git"),
                "STACKCTL_SOURCE_COMMIT",
                commit,
                "STACKCTL_CACHE_SECRET",
                "0123abcd",
                "CI_COMMIT_TITLE",
                "Release");
        try (var cluster = new PipelineCluster(root, machine, "gitlab")) {
            deployColdAndCached(name, cluster, () -> cluster.template("push", variables));
        }
    }

    private void deployColdAndCached(String name, PipelineCluster cluster, Callable<PipelineCluster.Job> job)
            throws Exception {
        assertThat(timed(name + ", cold", job).log()).contains(BUILDING).doesNotContain("Java runtime", "training");
        assertThat(cluster.stacks()).isEqualTo("shop");

        Files.writeString(
                machine.workspace().resolve("compose.yaml"), PipelineCluster.COMPOSE.replace("nginx:1", "nginx:2"));
        var cached = timed(name + ", cached", job);
        assertThat(cached.log()).doesNotContain(BUILDING);
        assertThat(cached.summary()).contains("nginx:2");
    }

    private static PipelineCluster.Job timed(String name, Callable<PipelineCluster.Job> job) throws Exception {
        var start = System.nanoTime();
        var result = job.call();
        var load = Files.readString(Path.of("/proc/loadavg")).strip();
        System.out.printf("%s: %.1f s, load %s%n", name, (System.nanoTime() - start) / 1e9, load);
        return result;
    }
}
