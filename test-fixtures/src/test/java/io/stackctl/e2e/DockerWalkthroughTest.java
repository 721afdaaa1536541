package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows Docker's swarm mode tutorial with the Docker CLI and real containers. */
@Tag("e2e")
class DockerWalkthroughTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    private Path directory;

    private DockerTool docker;

    @BeforeEach
    void find() {
        docker = new DockerTool(SHARED.host().dockerSocket(), directory);
    }

    private String good(String line) {
        return docker.good(line.split(" "));
    }

    @Test
    void aServiceIsCreatedScaledUpdatedRolledBackAndRemoved() {
        assertThat(good("service create --no-resolve-image --replicas 1 --update-monitor 500ms --name dockerworld "
                        + TestImages.IDLE))
                .contains("overall progress: 1 out of 1 tasks")
                .contains("verify: Service ")
                .contains(" converged");
        assertThat(good("service ls --format {{.Name}}|{{.Mode}}|{{.Replicas}}|{{.Image}} --filter name=dockerworld"))
                .isEqualTo("dockerworld|replicated|1/1|" + TestImages.IDLE);
        assertThat(good("service inspect --pretty dockerworld"))
                .contains(
                        "Name:\t\tdockerworld\n",
                        "Service Mode:\tReplicated\n Replicas:\t1\n",
                        " Image:\t\t" + TestImages.IDLE);

        assertThat(good("service scale dockerworld=3"))
                .contains("dockerworld scaled to 3", "overall progress: 3 out of 3 tasks");
        var updated = good("service update --no-resolve-image --image " + TestImages.IDLE_2 + " dockerworld");
        assertThat(updated).contains("overall progress: 1 out of 3 tasks");
        // The Docker CLI prints nothing more about an update that has completed by its next poll.
        Await.until(
                "the update is completed",
                LIMIT,
                () -> good("service inspect --format {{.UpdateStatus.State}} dockerworld")
                        .equals("completed"));
        assertThat(good("service ps --format {{.Name}}|{{.Image}} --filter desired-state=running dockerworld")
                        .lines())
                .containsExactlyInAnyOrder(
                        "dockerworld.1|" + TestImages.IDLE_2,
                        "dockerworld.2|" + TestImages.IDLE_2,
                        "dockerworld.3|" + TestImages.IDLE_2);

        assertThat(good("service rollback dockerworld"))
                .contains(
                        "rollback: rolled back on request", "overall progress: rolling back update: 3 out of 3 tasks");
        // The Docker CLI monitors tasks for the update's period, but the cluster uses the rollback's period.
        Await.until(
                "the rollback is completed",
                LIMIT,
                () -> good("service inspect --format {{.Spec.TaskTemplate.ContainerSpec.Image}}|{{.UpdateStatus.State}}"
                                + " dockerworld")
                        .equals(TestImages.IDLE + "|rollback_completed"));
        assertThat(good("service rm dockerworld")).isEqualTo("dockerworld");
    }

    @Test
    void aStackIsWaitedForItsLogIsFollowedAndAContainerIsEntered() throws IOException {
        Files.writeString(directory.resolve("stack.yml"), """
                version: "3.8"
                services:
                  talker:
                    image: '%s'
                    command: [sh, -c, "while :; do echo tick; sleep 1; done"]
                    stop_grace_period: 1s
                    deploy: {replicas: 2, update_config: {monitor: 500ms}}
                """.formatted(TestImages.BOX));
        assertThat(good("stack deploy --detach=false --resolve-image never -c stack.yml dockerstack"))
                .contains("Creating service dockerstack_talker", " converged");
        assertThat(good("stack services --format {{.Name}}|{{.Replicas}} dockerstack"))
                .isEqualTo("dockerstack_talker|2/2");

        var log = directory.resolve("log");
        var follower = docker.start(log, "service", "logs", "--follow", "--tail", "1", "dockerstack_talker");
        try {
            Await.until("both tasks have logged", LIMIT, () -> {
                var text = read(log);
                return text.contains("dockerstack_talker.1.")
                        && text.contains("dockerstack_talker.2.")
                        && text.contains("| tick");
            });
            assertThat(follower.isAlive()).isTrue();
        } finally {
            follower.destroy();
        }

        var container = good("ps -q --latest --filter label=com.docker.stack.namespace=dockerstack");
        assertThat(good("exec " + container + " echo hello")).isEqualTo("hello");
        assertThat(docker.atTerminal("exec -it " + container + " tty")).contains("/dev/pts/0");

        assertThat(good("stack rm --detach=false dockerstack")).contains("Removing service dockerstack_talker");
        // The Docker CLI waits until the tasks have stopped; the node removes their containers afterward.
        Await.until(
                "no container is left",
                LIMIT,
                () -> good("ps -aq --filter label=com.docker.stack.namespace=dockerstack")
                        .isEmpty());
    }

    /** Requests that do not concern the cluster are streamed to the engine unchanged, in both directions. */
    @Test
    void anImageIsBuiltSavedRemovedLoadedAndRun() throws IOException {
        var content = new byte[20 << 20];
        new Random(1).nextBytes(content);
        Files.write(directory.resolve("content"), content);
        Files.writeString(directory.resolve("Dockerfile"), """
                FROM %s
                COPY content /content
                RUN busybox wc -c /content > /size
                """.formatted(TestImages.BOX));
        assertThat(good("build --tag built:1 .")).contains("Step 3/3", "Successfully tagged built:1");
        var image = good("images --quiet --no-trunc built:1");

        good("save --output saved built:1");
        good("rmi built:1");
        assertThat(good("images --quiet built:1")).isEmpty();
        assertThat(good("load --input saved")).isEqualTo("Loaded image: built:1");
        assertThat(good("images --quiet --no-trunc built:1")).isEqualTo(image);

        assertThat(good("run --name built built:1 busybox cat /size")).isEqualTo(content.length + " /content");
        good("cp built:/content back");
        assertThat(directory.resolve("back")).hasBinaryContent(content);
        good("rm built");
        good("rmi built:1");
    }

    @Test
    void eachOfManyClientsLearnsWhatChanges() throws IOException {
        Files.writeString(directory.resolve("page"), "hello");
        var followers = new ArrayList<EventFollower>();
        try {
            for (int number = 0; number < 300; number++) {
                followers.add(EventFollower.of(docker.socket()));
            }
            good("config create heard page");
            Await.until(
                    "every client received the config event",
                    LIMIT,
                    () -> followers.stream().allMatch(follower -> follower.received("\"heard\"")));
        } finally {
            followers.forEach(EventFollower::close);
            good("config rm heard");
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
