package io.stackctl.node.engineapi.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.Await;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the socket relays between a client and the engine, and what the daemon serves without the engine. */
@Timeout(60)
final class ApiServerTest {
    private static final EventLoops LOOPS = EventLoops.start(2);
    private static final Endpoints NONE = (_, _) -> Optional.empty();

    @TempDir
    private Path folder;

    @AfterAll
    static void stopLoops() {
        LOOPS.close();
    }

    private Path socket() {
        return folder.resolve("docker.sock");
    }

    private ScriptedEngine engine(ScriptedEngine.Conversation conversation) throws IOException {
        return new ScriptedEngine(folder.resolve("engine.sock"), conversation);
    }

    private ApiServer serve(ScriptedEngine engine, Endpoints endpoints) throws IOException {
        return ApiServer.start(socket(), LOOPS, engine.address(), endpoints);
    }

    /** Serves every path under {@code /ours} with the given endpoint. */
    private static Endpoints ours(Endpoints.Endpoint endpoint) {
        return (_, path) -> path.segments().getFirst().equals("ours") ? Optional.of(endpoint) : Optional.empty();
    }

    @Test
    void aRequestReachesTheEngineAsItIsAndSoDoesItsAnswerTheClient() throws IOException {
        var heard = new CompletableFuture<String>();
        try (var engine = engine(client -> {
                    heard.complete(client.hear("0\n\n"));
                    client.say("HTTP/1.1 200 OK\nX-Own: Yes\nTransfer-Encoding: chunked\n\n3\nabc\n");
                    client.say("0\n\n");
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
            client.say(request);
            assertThat(client.hear("0\n\n"))
                    .isEqualTo("HTTP/1.1 200 OK\nX-Own: Yes\nTransfer-Encoding: chunked\n\n3\nabc\n0\n\n");
            assertThat(heard.join()).isEqualTo(request);
        }
    }

    @Test
    void aConnectionServesOneRequestAfterTheOtherWhoeverAnswers() throws IOException {
        try (var engine = engine(client -> {
                    client.hear("\n\n");
                    client.say("HTTP/1.1 200 OK\nContent-Length: 6\n\nengine");
                });
                var _ = serve(engine, ours(_ -> new ApiResponse.Whole(200, Map.of(), "daemon")));
                var client = Wire.to(socket())) {
            client.say("GET /images/json HTTP/1.1\nHost: docker\n\nGET /ours HTTP/1.1\nHost: docker\n\n");
            client.hear("engine");
            client.hear("daemon");
            client.say("HEAD /ours HTTP/1.1\nHost: docker\n\nGET /images/json HTTP/1.1\nHost: docker\n\n");
            assertThat(client.hear("engine")).contains("content-length: 6\n\nHTTP/1.1 200 OK");
        }
    }

    @Test
    void aHijackedConnectionCarriesBytesBothWaysAndEachSideMayEndFirst() throws IOException {
        try (var engine = engine(client -> {
                    client.hear("{}");
                    client.say("HTTP/1.1 101 UPGRADED\nConnection: Upgrade\nUpgrade: tcp\n\nprompt> ");
                    var typed = client.rest();
                    client.say("got " + typed);
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.say("POST /exec/1/start HTTP/1.1\nHost: docker\nConnection: Upgrade\nUpgrade: tcp\n"
                    + "Content-Length: 2\n\n{}");
            assertThat(client.hear("prompt> ")).startsWith("HTTP/1.1 101 UPGRADED\n");
            client.say("GET / HTTP/1.1 is no request here");
            client.endOutput();
            assertThat(client.rest()).isEqualTo("got GET / HTTP/1.1 is no request here");
        }
    }

    @Test
    void anAnswerWithoutALengthIsAStreamToBothSides() throws IOException {
        try (var engine = engine(client -> {
                    client.hear("\n\n");
                    client.say("HTTP/1.1 200 OK\nContent-Type: application/vnd.docker.raw-stream\n\n");
                    client.say("heard " + client.hear("input"));
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.say("POST /containers/1/attach HTTP/1.1\nHost: docker\nContent-Length: 0\n\n");
            client.hear("raw-stream\n\n");
            client.say("input");
            assertThat(client.rest()).isEqualTo("heard input");
        }
    }

    @Test
    void aRefusalInTheMiddleOfAnUploadReachesTheClient() throws IOException {
        try (var engine = engine(client -> {
                    client.hear("first");
                    client.say("HTTP/1.1 400 Bad Request\nContent-Length: 2\n\nno");
                });
                var _ = serve(engine, NONE);
                var client = Wire.to(socket())) {
            client.say("POST /images/load HTTP/1.1\nHost: docker\nContent-Length: 100000000\n\nfirst");
            client.hear("\n\nno");
            client.send(new byte[3 << 20]);
        }
    }

    @Test
    void aClientThatReadsNothingStopsTheEngineAndNobodyElse() throws Exception {
        var sent = new AtomicLong();
        try (var engine = engine(client -> {
                    if (client.hear("\n\n").startsWith("GET /slow")) {
                        client.say("HTTP/1.1 200 OK\nContent-Length: 1000000000\n\n");
                        while (true) {
                            client.send(new byte[100_000]);
                            sent.addAndGet(100_000);
                        }
                    }
                    client.say("HTTP/1.1 200 OK\nContent-Length: 5\n\nquick");
                });
                var _ = serve(engine, NONE);
                var slow = Wire.to(socket());
                var quick = Wire.to(socket())) {
            slow.say("GET /slow HTTP/1.1\nHost: docker\n\n");
            slow.hear("\n\n");
            var before = new AtomicLong(-1);
            Await.until("the engine stops sending", java.time.Duration.ofMillis(300), () -> {
                long now = sent.get();
                return now > 0 && before.getAndSet(now) == now;
            });
            assertThat(sent.get()).isLessThan(4 << 20);
            quick.say("GET /quick HTTP/1.1\nHost: docker\n\n");
            quick.hear("quick");
        }
    }

    @Test
    void theEngineLearnsThatAFollowerHasGone() throws Exception {
        var gone = new CountDownLatch(1);
        try (var engine = engine(client -> {
                    client.hear("\n\n");
                    client.say("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n");
                    client.rest();
                    gone.countDown();
                });
                var _ = serve(engine, NONE)) {
            try (var client = Wire.to(socket())) {
                client.say("GET /containers/1/logs?follow=1 HTTP/1.1\nHost: docker\n\n");
                client.hear("\n\n");
            }
            assertThat(gone.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aSocketThatSomebodyListensAtStaysTheirs() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> new ApiResponse.Whole(200, Map.of(), "")))) {
            assertThatThrownBy(() -> serve(engine, NONE)).hasMessage("another program is listening on " + socket());
            assertThatThrownBy(() -> ApiServer.start(folder.resolve("engine.sock"), LOOPS, engine.address(), NONE))
                    .isInstanceOf(IOException.class);
            try (var client = Wire.to(socket())) {
                client.say("GET /ours HTTP/1.1\nHost: docker\n\n");
                assertThat(client.hear("\n\n")).startsWith("HTTP/1.1 200 ");
            }
        }
    }

    @Test
    void theSocketOfAnEngineThatDoesNotRunStaysItsOwn() throws IOException {
        Files.createFile(socket());
        var link = Files.createSymbolicLink(folder.resolve("link"), folder);
        var engine = new EngineAddress("unix://" + link.resolve("docker.sock"));
        assertThatThrownBy(() -> ApiServer.start(socket(), LOOPS, engine, NONE))
                .hasMessage(socket() + " is the Docker Engine's own socket: choose a different --run-dir");
        assertThat(socket()).exists();
    }

    @Test
    void theFolderOfTheSocketNeedNotBeThere() throws IOException {
        var socket = folder.resolve("run/docker.sock");
        try (var _ = ApiServer.start(socket, LOOPS, new EngineAddress("unix:///nowhere/docker.sock"), NONE)) {
            assertThat(socket).exists();
        }
    }

    @Test
    void withoutAnEngineTheClientIsToldSo() throws IOException {
        try (var _ = ApiServer.start(socket(), LOOPS, new EngineAddress("unix:///nowhere/docker.sock"), NONE);
                var client = Wire.to(socket())) {
            client.say("GET /images/json HTTP/1.1\nHost: docker\n\n");
            assertThat(client.rest())
                    .startsWith("HTTP/1.1 503 ")
                    .contains("{\"message\":\"the Docker Engine at unix:///nowhere/docker.sock is not responding: ");
        }
    }

    @Test
    void aBodyThatNobodyCouldWantIsRefused() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, ours(_ -> new ApiResponse.Whole(200, Map.of(), "")));
                var client = Wire.to(socket())) {
            client.say("POST /ours HTTP/1.1\nHost: docker\nContent-Length: 100000000\n\n");
            client.send(new byte[5 << 20]);
            assertThat(client.hear("}")).startsWith("HTTP/1.1 413 ");
        }
    }

    @Test
    void whatFlowsEndsWithTheClient() throws Exception {
        var ended = new CountDownLatch(1);
        var flow = new ApiResponse.Flow(200, Map.of(), client -> {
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
                client.say("GET /ours HTTP/1.1\nHost: docker\n\n");
                client.hear("5\nfirst\n");
            }
            assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void theEngineGetsAnotherBodyThanTheClientSent() throws IOException {
        var heard = new CompletableFuture<String>();
        try (var engine = engine(client -> {
                    heard.complete(client.hear("{\"a\":12}"));
                    client.say("HTTP/1.1 201 Created\nContent-Length: 2\n\nid");
                });
                var _ = serve(engine, ours(_ -> new ApiResponse.OfEngine(Optional.of("{\"a\":12}"))));
                var client = Wire.to(socket())) {
            client.say("POST /ours?name=n HTTP/1.1\nHost: docker\nTransfer-Encoding: chunked\n\n2\n{}\n0\n\n");
            assertThat(client.hear("id")).startsWith("HTTP/1.1 201 Created\n");
            assertThat(heard.join())
                    .isEqualTo("POST /ours?name=n HTTP/1.1\nHost: docker\ncontent-length: 8\n\n{\"a\":12}");
        }
    }

    @Test
    void aRequestMayBeLookedAtAndStillBeTheEngines() throws IOException {
        try (var engine = engine(client -> client.say("HTTP/1.1 200 OK\nContent-Length: 5\n\n"
                        + client.hear("local").substring(0, 5)));
                var _ = serve(engine, ours(_ -> ApiResponse.OfEngine.AS_IT_IS));
                var client = Wire.to(socket())) {
            client.say("POST /ours/networks HTTP/1.1\nHost: docker\nContent-Length: 5\n\nlocal");
            client.hear("\n\nPOST ");
        }
    }

    @Test
    void theSocketIsNotForEverybody() throws IOException {
        try (var engine = engine(_ -> {});
                var _ = serve(engine, NONE)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())))
                    .isEqualTo("rw-rw----");
        }
        assertThat(socket()).doesNotExist();
    }
}
