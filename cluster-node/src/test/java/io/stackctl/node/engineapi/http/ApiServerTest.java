package io.stackctl.node.engineapi.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the socket relays between a client and the engine, and what the daemon serves without the engine. */
@Timeout(300)
final class ApiServerTest {
    private static final EventLoops LOOPS = EventLoops.start(2);
    private static final Endpoints NONE = (_, _) -> Optional.empty();

    @TempDir
    private Path directory;

    @AfterAll
    static void stopLoops() {
        LOOPS.close();
    }

    private Path socket() {
        return directory.resolve("docker.sock");
    }

    private ScriptedEngine engine(ScriptedEngine.Conversation conversation) throws IOException {
        return new ScriptedEngine(directory.resolve("engine.sock"), conversation);
    }

    private ApiServer serve(ScriptedEngine engine, Endpoints endpoints) throws IOException {
        return ApiServer.start(socket(), LOOPS, engine.address(), endpoints);
    }

    /** Serves every path under {@code /ours} with the given endpoint. */
    private static Endpoints ours(Endpoints.Endpoint endpoint) {
        return (_, path) -> path.segments().getFirst().equals("ours") ? Optional.of(endpoint) : Optional.empty();
    }

    @Test
    void aRequestReachesTheEngineAsItIsAndSoDoesItsResponseTheClient() throws IOException {
        var received = new CompletableFuture<String>();
        try (var engine = engine(client -> {
                    received.complete(client.receive("0\n\n"));
                    client.send("HTTP/1.1 200 OK\nX-Own: Yes\nTransfer-Encoding: chunked\n\n3\nabc\n");
                    client.send("0\n\n");
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            var request = """
                    POST /v1.41/build?t=a%2Fb HTTP/1.1
                    Host: docker
                    X-Registry-Config: e30=
                    Transfer-Encoding: chunked

                    5
                    hello
                    0

                    """;
            client.send(request);
            assertThat(client.receive("0\n\n"))
                    .isEqualTo("HTTP/1.1 200 OK\nX-Own: Yes\nTransfer-Encoding: chunked\n\n3\nabc\n0\n\n");
            assertThat(received.join()).isEqualTo(request);
        }
    }

    @Test
    void aConnectionServesOneRequestAfterTheOtherWhicheverSideResponds() throws IOException {
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.send("HTTP/1.1 200 OK\nContent-Length: 6\n\nengine");
                });
                var _ = serve(engine, ours(_ -> new ApiResponse.Buffered(200, Map.of(), "daemon")));
                var client = Wire.to(socket())) {
            client.send("GET /images/json HTTP/1.1\nHost: docker\n\nGET /ours HTTP/1.1\nHost: docker\n\n");
            client.receive("engine");
            client.receive("daemon");
            client.send("HEAD /ours HTTP/1.1\nHost: docker\n\nGET /images/json HTTP/1.1\nHost: docker\n\n");
            assertThat(client.receive("engine")).contains("content-length: 6\n\nHTTP/1.1 200 OK");
        }
    }

    @Test
    void aHijackedConnectionCarriesBytesInBothDirectionsAndEachSideMayEndFirst() throws IOException {
        try (var engine = engine(client -> {
                    client.receive("{}");
                    client.send("HTTP/1.1 101 UPGRADED\nConnection: Upgrade\nUpgrade: tcp\n\nprompt> ");
                    var typed = client.rest();
                    client.send("got " + typed);
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.send("POST /exec/1/start HTTP/1.1\nHost: docker\nConnection: Upgrade\nUpgrade: tcp\n"
                    + "Content-Length: 2\n\n{}");
            assertThat(client.receive("prompt> ")).startsWith("HTTP/1.1 101 UPGRADED\n");
            client.send("GET / HTTP/1.1 is no request here");
            client.endOutput();
            assertThat(client.rest()).isEqualTo("got GET / HTTP/1.1 is no request here");
        }
    }

    @Test
    void aResponseWithoutALengthIsAStreamToBothSides() throws IOException {
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.send("HTTP/1.1 200 OK\nContent-Type: application/vnd.docker.raw-stream\n\n");
                    client.send("heard " + client.receive("input"));
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.send("POST /containers/1/attach HTTP/1.1\nHost: docker\nContent-Length: 0\n\n");
            client.receive("raw-stream\n\n");
            client.send("input");
            assertThat(client.rest()).isEqualTo("heard input");
        }
    }

    @Test
    void aRefusalInTheMiddleOfAnUploadReachesTheClient() throws IOException {
        try (var engine = engine(client -> {
                    client.receive("first");
                    client.send("HTTP/1.1 400 Bad Request\nContent-Length: 2\n\nno");
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.send("POST /images/load HTTP/1.1\nHost: docker\nContent-Length: 100000000\n\nfirst");
            client.receive("\n\nno");
            client.send(new byte[3 << 20]);
        }
    }

    @Test
    void aClientThatReadsNothingStopsTheEngineAndNoOtherClient() throws Exception {
        var sent = new AtomicLong();
        try (var engine = engine(client -> {
                    if (client.receive("\n\n").startsWith("GET /slow")) {
                        client.send("HTTP/1.1 200 OK\nContent-Length: 1000000000\n\n");
                        while (true) {
                            client.send(new byte[100_000]);
                            sent.addAndGet(100_000);
                        }
                    }
                    client.send("HTTP/1.1 200 OK\nContent-Length: 5\n\nquick");
                });
                var _ = serve(engine, NONE);
                var slow = Wire.to(socket());
                var quick = Wire.to(socket())) {
            slow.send("GET /slow HTTP/1.1\nHost: docker\n\n");
            slow.receive("\n\n");
            var before = new AtomicLong(-1);
            Await.pollingEvery("the engine stops sending", java.time.Duration.ofMillis(300), () -> {
                long now = sent.get();
                return now > 0 && before.getAndSet(now) == now;
            });
            assertThat(sent.get()).isLessThan(4 << 20);
            quick.send("GET /quick HTTP/1.1\nHost: docker\n\n");
            quick.receive("quick");
        }
    }

    @Test
    void theEngineLearnsThatAFollowerHasGone() throws Exception {
        var gone = new CountDownLatch(1);
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n");
                    client.rest();
                    gone.countDown();
                });
                var _ = serve(engine, NONE)) {
            try (var client = Wire.to(socket())) {
                client.send("GET /containers/1/logs?follow=1 HTTP/1.1\nHost: docker\n\n");
                client.receive("\n\n");
            }
            assertThat(gone.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aSocketThatAnotherProcessListensAtStaysTheirs() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> new ApiResponse.Buffered(200, Map.of(), "")))) {
            assertThatThrownBy(() -> serve(engine, NONE)).hasMessage("another program is listening on " + socket());
            assertThatThrownBy(() -> ApiServer.start(directory.resolve("engine.sock"), LOOPS, engine.address(), NONE))
                    .isInstanceOf(IOException.class);
            try (var client = Wire.to(socket())) {
                client.send("GET /ours HTTP/1.1\nHost: docker\n\n");
                assertThat(client.receive("\n\n")).startsWith("HTTP/1.1 200 ");
            }
        }
    }

    @Test
    void theSocketOfAnEngineThatDoesNotRunStaysItsOwn() throws IOException {
        Files.createFile(socket());
        var link = Files.createSymbolicLink(directory.resolve("link"), directory);
        var engine = new EngineAddress("unix://" + link.resolve("docker.sock"));
        assertThatThrownBy(() -> ApiServer.start(socket(), LOOPS, engine, NONE))
                .hasMessage(socket() + " is the Docker Engine's own socket: choose a different --run-dir");
        assertThat(socket()).exists();
    }

    @Test
    void theDirectoryOfTheSocketNeedNotBeThere() throws IOException {
        var socket = directory.resolve("run/docker.sock");
        try (var _ = ApiServer.start(socket, LOOPS, new EngineAddress("unix:///nowhere/docker.sock"), NONE)) {
            assertThat(socket).exists();
        }
    }

    @Test
    void withoutAnEngineTheClientIsInformed() throws IOException {
        try (var _ = ApiServer.start(socket(), LOOPS, new EngineAddress("unix:///nowhere/docker.sock"), NONE);
                var client = Wire.to(socket())) {
            client.send("GET /images/json HTTP/1.1\nHost: docker\n\n");
            assertThat(client.rest())
                    .startsWith("HTTP/1.1 503 ")
                    .contains("{\"message\":\"the Docker Engine at unix:///nowhere/docker.sock is not responding: ");
        }
    }

    @Test
    void aBodyThatCannotBeValidIsRefused() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> new ApiResponse.Buffered(200, Map.of(), "")));
                var client = Wire.to(socket())) {
            client.send("POST /ours HTTP/1.1\nHost: docker\nContent-Length: 100000000\n\n");
            client.send(new byte[5 << 20]);
            assertThat(client.receive("}")).startsWith("HTTP/1.1 413 ");
        }
    }

    @Test
    void aStreamToAnHttp10ClientHasNoChunks() throws IOException {
        var stream = new ApiResponse.Streamed(200, Map.of(), client -> client.write("line".getBytes(UTF_8)));
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> stream));
                var client = Wire.to(socket())) {
            client.send("GET /ours HTTP/1.0\nConnection: keep-alive\n\n");
            assertThat(client.rest()).isEqualTo("HTTP/1.0 200 OK\n\nline");
        }
    }

    @Test
    void theResponseOfAnEngineThatDoesNotReadTheBodyArrives() throws IOException {
        var stoppedReading = new CompletableFuture<Boolean>();
        var sent = new CompletableFuture<Boolean>();
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.endInput();
                    stoppedReading.complete(true);
                    sent.join();
                    client.send("HTTP/1.1 400 Bad Request\nContent-Length: 2\n\n{}");
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            var body = new byte[2 << 20];
            client.send("POST /build HTTP/1.1\nHost: docker\nContent-Length: " + body.length + "\n\n");
            stoppedReading.join();
            client.send(body);
            sent.complete(true);
            assertThat(client.receive("}")).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void whatFlowsEndsWithTheClient() throws Exception {
        var ended = new CountDownLatch(1);
        var flow = new ApiResponse.Streamed(200, Map.of(), client -> {
            try {
                client.write("first".getBytes(UTF_8));
                new CountDownLatch(1).await();
            } finally {
                ended.countDown();
            }
        });
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> flow))) {
            try (var client = Wire.to(socket())) {
                client.send("GET /ours HTTP/1.1\nHost: docker\n\n");
                client.receive("5\nfirst\n");
            }
            assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void theEngineGetsAnotherBodyThanTheClientSent() throws IOException {
        var received = new CompletableFuture<String>();
        try (var engine = engine(client -> {
                    received.complete(client.receive("{\"a\":12}"));
                    client.send("HTTP/1.1 201 Created\nContent-Length: 2\n\nid");
                });
                var _ = serve(engine, ours(_ -> new ApiResponse.Proxied(Optional.of("{\"a\":12}"))));
                var client = Wire.to(socket())) {
            client.send("POST /ours?name=n HTTP/1.1\nHost: docker\nTransfer-Encoding: chunked\n\n2\n{}\n0\n\n");
            assertThat(client.receive("id")).startsWith("HTTP/1.1 201 Created\n");
            assertThat(received.join())
                    .isEqualTo("POST /ours?name=n HTTP/1.1\nHost: docker\ncontent-length: 8\n\n{\"a\":12}");
        }
    }

    @Test
    void aResponseWithoutContentFollowsItsCompletionAndKeepsTheConnection() throws IOException {
        var completions = new AtomicInteger();
        var proxied =
                new ApiResponse.Proxied(Optional.empty(), Optional.empty(), Optional.of(completions::incrementAndGet));
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.send("HTTP/1.1 204 No Content\n\n");
                });
                var _ = serve(engine, ours(_ -> proxied));
                var client = Wire.to(socket())) {
            for (int request = 1; request <= 2; request++) {
                client.send("POST /ours HTTP/1.1\nHost: docker\nContent-Length: 0\n\n");
                assertThat(client.receive("\n\n")).startsWith("HTTP/1.1 204 No Content\n");
                assertThat(completions).hasValue(request);
            }
        }
    }

    @Test
    void aRequestMayBeCheckedAndStillBeTheEngines() throws IOException {
        try (var engine = engine(client -> client.send("HTTP/1.1 200 OK\nContent-Length: 5\n\n"
                        + client.receive("local").substring(0, 5)));
                var _ = serve(engine, ours(_ -> ApiResponse.Proxied.UNCHANGED));
                var client = Wire.to(socket())) {
            client.send("POST /ours/networks HTTP/1.1\nHost: docker\nContent-Length: 5\n\nlocal");
            client.receive("\n\nPOST ");
        }
    }

    @Test
    void theSocketIsNotForAllClients() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, NONE)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())))
                    .isEqualTo("rw-rw----");
        }
        assertThat(socket()).doesNotExist();
    }

    @Test
    void aMalformedChunkDoesNotCompleteARequest() throws IOException {
        var received = new CompletableFuture<String>();
        try (var engine = engine(client -> received.complete(client.rest()));
                var _ = serve(engine, ours(_ -> new ApiResponse.Buffered(200, Map.of(), "daemon")))) {
            for (var path : List.of("/ours", "/build")) {
                try (var client = Wire.to(socket())) {
                    client.send("POST " + path + " HTTP/1.1\nHost: docker\nTransfer-Encoding: chunked\n\n3\nabc\nzz\n");
                    assertThat(client.receive("\n\n")).startsWith("HTTP/1.1 400");
                }
            }
            assertThat(received.join()).endsWith("abc\n");
        }
    }

    @Test
    void aMalformedChunkDoesNotCompleteAResponse() throws IOException {
        try (var engine = engine(client -> {
                    client.receive("\n\n");
                    client.send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n3\nabc\nzz\n");
                    client.rest();
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.send("GET /images/get HTTP/1.1\nHost: docker\nConnection: close\n\n");
            assertThat(client.rest()).endsWith("abc\n");
        }
    }
}
