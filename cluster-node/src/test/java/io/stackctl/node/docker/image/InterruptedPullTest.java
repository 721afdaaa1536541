package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repairs an image on an HTTP server that keeps layers as the containerd image store does: while an image or a lease refers to them. */
class InterruptedPullTest {
    private static final String IMAGE = "app:1";

    private final HttpServer server;
    private final DockerRuntime runtime;
    private final Path markers;
    private final UnsyncedImages images;
    private final List<String> pruneFilters = new CopyOnWriteArrayList<>();
    private volatile String driver = "io.containerd.snapshotter.v1";
    private volatile int pruneStatus = 200;
    private volatile boolean present;
    private volatile boolean leased = true;
    private volatile boolean damaged = true;

    InterruptedPullTest(@TempDir Path markers) throws IOException {
        this.markers = markers;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
        runtime = new DockerRuntime(
                URI.create("tcp://127.0.0.1:" + server.getAddress().getPort()),
                new Owner(new ClusterId("c"), new NodeId("n")));
        Files.createFile(markers.resolve(
                UUID.nameUUIDFromBytes(IMAGE.getBytes(StandardCharsets.UTF_8)).toString()));
        images = new UnsyncedImages(runtime, markers, _ -> {});
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        int status = 200;
        if (path.endsWith("/images/prune")) {
            pruneFilters.add(exchange.getRequestURI().getQuery());
            status = pruneStatus;
            leased = status != 200;
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            present = false;
        } else if (path.contains("/images/") && !(present && path.contains(IMAGE))) {
            status = 404;
        }
        damaged = damaged && (present || leased);
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write("""
                    {"ApiVersion": "1.41", "Id": "sha256:1", "OSType": "linux", "Architecture": "x86_64",
                     "DriverStatus": [["driver-type", "%s"]]}
                    """.formatted(driver).getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stop() {
        runtime.close();
        server.stop(0);
    }

    private boolean repair() throws Exception {
        images.fetch(IMAGE, () -> present = true);
        return present && !damaged;
    }

    @Test
    void theRepairReleasesTheDamagedLayersAndPrunesNoImage() throws Exception {
        assertThat(repair()).isTrue();
        assertThat(markers).isEmptyDirectory();
        assertThat(pruneFilters).singleElement().asString().contains("\"label\":[\"", "\"dangling\":[\"true\"]");
    }

    @Test
    void anImageWhoseLeasesStayIsUsedAndKeepsItsMarker() throws Exception {
        pruneStatus = 409;

        assertThat(repair()).isFalse();
        assertThat(present).isTrue();
        assertThat(markers).isNotEmptyDirectory();
    }

    @Test
    void anotherImageStoreIsNotPruned() throws Exception {
        driver = "overlay2";
        leased = false;
        present = true;

        assertThat(repair()).isTrue();
        assertThat(pruneFilters).isEmpty();
    }

    @Test
    void aRunningPullKeepsItsLease() throws Exception {
        var repair = new FutureTask<>(this::repair);
        images.fetch("other:1", () -> {
            var thread = Thread.ofPlatform().start(repair);
            while (thread.isAlive() && !waitsForPulls(thread)) {
                Thread.onSpinWait();
            }
            assertThat(leased).isTrue();
        });

        assertThat(repair.get()).isTrue();
    }

    private static boolean waitsForPulls(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof AbstractQueuedLongSynchronizer;
    }
}
