package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.RuntimeFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service runs on node a. Node b lacks its image, and cannot pull it. */
@Tag("cluster")
class SuccessorImagesTest {
    private static final String IMAGE = "app:1";
    private static final String STANDBY = "x-standby: {interval: 5s, lease: false}";
    private static final String ERROR = "volume inspect -f {{.Standby.Error}} s_data";

    private RemedyHost a;
    private RemedyHost b;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        a.init();
        b.join(a, "worker");
        a.volumes.write("s_data", "rows");
        b.daemon.engine().removeImage(IMAGE);
        b.daemon.engine().failPulls();
    }

    @AfterEach
    void stop() {
        Stream.of(b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @Test
    @Tag("e2e")
    void aMoveStopsNothingUntilTheTargetHasTheImage() throws IOException {
        a.good(deployment("", ""));
        var before = a.containers("s_db");

        assertThat(a.refused("volume move -d s_data b")).contains("node b", IMAGE, "the registry is down");
        b.volumes.write("s_data", "other");
        assertThat(a.refused("volume move -d --use-existing s_data b")).contains("the registry is down");
        assertThat(a.containers("s_db")).isEqualTo(before);

        b.daemon.engine().useRegistry(_ -> {});
        assertThat(a.good("volume move --replace s_data b")).containsSubsequence("Pulling", "Stopping s_db");
        assertThat(b.dataOf("s_db")).isEqualTo("rows");
    }

    @Test
    void theVolumeOfAStoppedServiceMovesWithoutTheImage() throws IOException {
        a.good(deployment("", ""));

        a.unblock("volume move -d s_data b", "stop");

        assertThat(b.volumes.read("s_data")).isEqualTo("rows");
    }

    @Test
    void aDrainWaitsForTheImageWhileCopiesContinue() throws IOException {
        a.good(deployment("", STANDBY));
        var before = a.containers("s_db");
        a.await(ERROR, "the registry is down");
        a.await("doctor", "lacks an image");

        a.good("node update --availability drain a");
        awaitNextCopy();
        assertThat(a.containers("s_db")).isEqualTo(before);

        b.daemon.engine().useRegistry(_ -> {});
        assertThat(b.dataOf("s_db")).isEqualTo("rows");
        a.awaitAbsent("doctor", "lacks an image");
    }

    @Test
    void aDrainNoticesAPrunedImageAndCopiesDuringTheSlowPull() throws IOException {
        b.daemon.engine().useRegistry(_ -> {});
        a.good(deployment("", STANDBY));
        awaitImage(IMAGE);
        var before = a.containers("s_db");
        var download = new CompletableFuture<Boolean>();
        b.daemon.engine().useRegistry(_ -> download.join());
        b.daemon.engine().removeImage(IMAGE);

        try {
            a.good("node update --availability drain a");
            a.await(ERROR, "still pulling");
            awaitNextCopy();
            assertThat(a.containers("s_db")).isEqualTo(before);
        } finally {
            download.complete(true);
        }
        assertThat(b.dataOf("s_db")).isEqualTo("rows");
    }

    @Test
    void stoppingTheServiceLetsADrainSwitchWithoutTheImage() throws IOException {
        a.good(deployment("", STANDBY));
        a.await(ERROR, "the registry is down");

        a.good("node update --availability drain a");
        a.good("stop s_db");

        a.await("volume ls --format {{.Node}}={{.Status}}", "b=current");
    }

    @Test
    void aFailoverOfAPrivateImageNeedsNoRegistryAndItsLostWritesCanBeRead() throws IOException {
        b.daemon.engine().useRegistry(login -> {
            if (login.isEmpty()) {
                throw new RuntimeFailure(RuntimeFailure.Kind.LOGIN, "no basic auth credentials");
            }
        });
        String deploy = deployment("", "x-standby: {interval: 1h, lease: false}");
        a.good(deploy);
        a.await(ERROR, "--with-registry-auth");
        a.write(".docker/config.json", "{\"auths\": {\"https://index.docker.io/v1/\": {\"auth\": \"dTpw\"}}}");
        a.good(deploy + " --with-registry-auth");
        a.awaitAbsent(ERROR, "credentials");
        b.daemon.engine().failPulls();
        a.volumes.write("s_data", "late rows");

        String promoted = a.good("volume promote --force s_data");

        assertThat(b.dataOf("s_db")).isEqualTo("rows");
        for (String advice : List.of(promoted, a.await("doctor", "volume export"))) {
            Path archive = Path.of(a.path("old.tar"));
            a.follow(advice, "volume export", "s_data.tar -> " + archive);
            assertThat(archive).content(StandardCharsets.ISO_8859_1).contains("late rows");
            Files.delete(archive);
        }
        a.follow(a.output("doctor"), "volume rm");
        a.awaitAbsent("doctor", "failed over");
    }

    @Test
    void aStandbyLoadsAStoredImage() throws Exception {
        String stored = ImageReplicationTest.push(a.daemon, "", "db:1", true, new RandomImage(1))
                .reference();

        a.good(deployment("image: '" + stored + "'", STANDBY));

        awaitImage(stored);
        assertThat(b.containers("s_db")).isEmpty();
    }

    private String deployment(String service, String volume) throws IOException {
        return a.deployment(
                "s",
                "services: {db: {<<: *app, volumes: [data:/data], %s}}\nvolumes: {data: {%s}}"
                        .formatted(service, volume));
    }

    private void awaitImage(String image) {
        Await.until(
                "node b has " + image,
                LocalDaemon.LIMIT,
                () -> b.daemon.engine().image(image).isPresent());
    }

    private void awaitNextCopy() {
        String dataAt = "volume inspect -f {{.Standby.DataAt}} s_data";
        a.awaitAbsent(dataAt, a.good(dataAt));
    }
}
