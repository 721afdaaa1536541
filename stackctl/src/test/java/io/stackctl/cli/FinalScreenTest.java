package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Phase;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.VolumesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is left on a terminal after a command has ended. */
class FinalScreenTest {
    private static final Pattern ERASE = Pattern.compile("\\e\\[(\\d+)A\\r\\e\\[J");

    private final AtomicInteger listings = new AtomicInteger();

    private final FakeCluster cluster = new FakeCluster(new VolumesGrpc.VolumesImplBase() {
        @Override
        public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> to) {
            listings.incrementAndGet();
            var reply = ListVolumesReply.newBuilder();
            reply.addVolumesBuilder().setName("demo_data").setStack("demo");
            reply.addVolumesBuilder().setName("other_data").setStack("other");
            FakeCluster.respond(to, reply.build());
        }
    });

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        cluster.close();
    }

    private List<String> screen(String command) {
        var lines = new ArrayList<String>();
        for (String line : CommandRun.together(cluster, (command + " --progress tty").split(" "))
                .out()
                .split("\n", 0)) {
            var erase = ERASE.matcher(line);
            while (erase.find()) {
                lines.subList(lines.size() - Integer.parseInt(erase.group(1)), lines.size())
                        .clear();
            }
            lines.add(erase.replaceAll(""));
        }
        assertThat(String.join("\n", lines)).doesNotContainPattern("[⠀-⣿]|waiting up to|timeout \\d");
        return lines;
    }

    private Path file() throws IOException {
        return Files.writeString(
                directory.resolve("stack.yml"), "services: {web: {image: app, depends_on: [db]}, db: {image: db}}");
    }

    private void startRemoval() {
        cluster.states.add(status(
                101,
                StackPhase.REMOVING,
                service("web").removing().task(serving(1)).build()));
    }

    @Test
    void aRemovalInAScriptDoesNotAskTheNodesForTheirVolumes() {
        startRemoval();
        cluster.states.add(status(102, StackPhase.ABSENT));

        var run = CommandRun.of(cluster, "rm", "demo");

        assertThat(run.code()).isZero();
        assertThat(run.err()).contains("removed stack demo");
        assertThat(listings).hasValue(0);
    }

    @Test
    void aRemovalEndsWithItsResultAndTheKeptVolumes() {
        startRemoval();
        cluster.states.add(status(102, StackPhase.ABSENT));
        assertThat(screen("rm demo"))
                .endsWith(
                        "Removing network demo_network",
                        "removed stack demo and its history (1 service, 1 secret, 1 config, 1 network)",
                        "kept volume demo_data; to delete the data, run: stackctl rm --volumes demo");
    }

    @Test
    void anUnknownStackIsNotReportedAsRemoved() {
        assertThat(screen("rm nothing"))
                .containsExactly(CommandRun.CLUSTER_LINE.strip(), "Nothing found in stack: nothing");
    }

    @Test
    void aRemovalEndsWithItsTimeout() {
        startRemoval();
        assertThat(screen("rm --timeout 300ms demo").getLast()).contains("is still being removed");
    }

    @Test
    void aDeployEndsWithItsResult() throws IOException {
        cluster.states.add(status(
                105,
                StackPhase.SETTLED,
                service("web").task(serving(1)).task(serving(2)).build()));
        assertThat(screen("deploy demo -c " + file()).getLast()).matches("converged in .*");
    }

    @Test
    void aDeployEndsWithItsTimeout() throws IOException {
        cluster.states.add(status(
                105,
                StackPhase.ROLLING,
                service("web").task(task(1, Phase.STARTING)).build()));
        assertThat(String.join("\n", screen("deploy demo --timeout 300ms -c " + file())))
                .containsSubsequence("has not converged", "web is DOWN")
                .endsWith("Follow it with: stackctl status --wait demo");
    }

    @Test
    void anInvalidStackNameIsReportedOnce() throws IOException {
        assertThat(String.join("\n", screen("deploy my.app -c " + file())))
                .containsOnlyOnce("is not a valid")
                .contains("`my.app` is not a valid stack name")
                .doesNotContain("stack.yml");
    }
}
