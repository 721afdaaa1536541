package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.e2e.LabCluster.TaskLine;
import io.stackctl.fixtures.Commands;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** {@code samples/project} with Docker Compose, and on three nodes that cannot see its files. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterProjectTest {
    private SampleProject sample;

    @BeforeAll
    void start() {
        sample = SampleProject.start();
    }

    @AfterAll
    void stop() {
        sample.close();
    }

    @Test
    void itRunsWithDockerCompose() {
        assumeTrue(
                Commands.run("/bin/sh", "-c", "command -v micromamba && command -v npm") == 0,
                "requires micromamba and npm to install Compose");
        // A second copy, because both tests change their project directory.
        var compose = "cd /run/copy; " + ClientPrograms.compose();
        sample.copyTo("/run/copy");

        sample.run(compose + " up --detach");

        sample.awaitPage(sample.client(), "from the init script");
        sample.run("test -f /run/copy/data/PG_VERSION; " + compose + " down --timeout 1");
    }

    @Test
    void itRunsOnTheCluster() {
        var entrance = sample.manager().host();
        sample.nodes().forEach(node -> node.host().run("test ! -e " + SampleProject.DIRECTORY));

        assertThat(sample.deploy())
                .contains("volume notes_dir.data", "./nginx.conf -> proxy:/etc/nginx/nginx.conf: uploaded");
        sample.nodes().forEach(node -> sample.awaitPage(node.host(), "from the init script"));
        sample.addNote(entrance, "written on the cluster");
        var first = runningTasks();

        assertThat(sample.deploy())
                .as("only the migration runs again")
                .doesNotContainPattern("sent [1-9]")
                .containsOnlyOnce("Updating")
                .contains("Updating service notes_migrate");
        assertThat(runningTasks()).isEqualTo(first);

        sample.run("sed -i 's/version [0-9]*/version changed/' app/notes");
        assertThat(sample.deploy()).contains("sent 1 of ");
        sample.awaitPage(entrance, "version changed");
        assertThat(runningTasks()).containsEntry("notes_db.1", first.get("notes_db.1"));

        sample.run("sed -i 's|proxy_pass .*|return 200 maintenance;|' nginx.conf; echo '-- edited' >> db/init.sql");
        assertThat(sample.stackctl("diff --project --resolve-image never notes"))
                .containsPattern("\\./nginx.conf +\\d+ bytes");
        var app = runningTasks().get("notes_app.1");
        sample.deploy();
        sample.awaitPage(entrance, "maintenance");
        assertThat(runningTasks())
                .containsEntry("notes_app.1", app)
                .doesNotContainEntry("notes_db.1", first.get("notes_db.1"));

        sample.client().run("rm -r " + SampleProject.DIRECTORY + "/nginx.conf " + SampleProject.DIRECTORY + "/db");
        sample.manager().good("rollback", "notes");
        sample.awaitPage(entrance, "written on the cluster");
    }

    /** Task IDs by name. */
    private Map<String, String> runningTasks() {
        return sample.cluster().tasks(sample.manager(), "notes").stream()
                .filter(TaskLine::running)
                .collect(Collectors.toMap(TaskLine::name, TaskLine::id));
    }
}
