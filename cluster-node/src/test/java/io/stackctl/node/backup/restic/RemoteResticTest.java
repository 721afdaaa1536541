package io.stackctl.node.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Restic against storage on a local HTTP server. */
@Tag("slow")
class RemoteResticTest {
    private static final String PASSPHRASE = "a passphrase";
    private static final int DIRECTORIES = 50;

    private final Path root;
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
    private final ResticAccess access = ResticAccess.newBuilder()
            .setLocation("rest:" + url + "/repository/")
            .setPassword(PASSPHRASE)
            .build();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    RemoteResticTest(@TempDir Path root) throws IOException {
        this.root = root;
        server.createContext("/repository", this::serveRest);
        server.start();
    }

    @BeforeAll
    static void requireRestic() {
        assumeTrue(Restic.version().isPresent(), "needs restic");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void requestsDoNotGrowWithTheNumberOfDirectories() throws Exception {
        var restic = new Restic(TestRepository.create(root.resolve("repository")).toBuilder()
                .setLocation(access.getLocation())
                .build());
        for (int i = 0; i < DIRECTORIES; i++) {
            Files.writeString(
                    Files.createDirectories(root.resolve("files/" + i)).resolve("file"), "text");
        }
        var cached = restic.withCache(root.resolve("cache"));
        cached.backupChanged(root, List.of("files"), List.of());
        var snapshot = cached.backupChanged(root, List.of("files"), List.of());
        assertThat(requests).noneMatch(request -> request.matches("GET /repository/(data|index)/.+"));

        restic.restore(snapshot, root.resolve("out"));
        restic.forget(List.of());

        assertThat(root.resolve("out/files/7/file")).hasContent("text");
        assertThat(requests)
                .filteredOn(request -> request.startsWith("GET /repository/data/"))
                .hasSizeBetween(1, DIRECTORIES / 5);
    }

    @Test
    void aTemporaryCacheIsDeleted() throws IOException {
        Path directory;
        try (var cache = ResticCache.open(access, "prune", Optional.empty())) {
            directory = Path.of(cache.option().replace("--cache-dir=", ""));
            Files.createFile(directory.resolve("file"));
        }
        assertThat(directory).doesNotExist();
    }

    @Test
    void openingARepositoryReadOnlyWritesNothing() throws Exception {
        TestRepository.createForCluster(root.resolve("repository"), PASSPHRASE);
        assertThat(new Restic(Restic.prepare(access, true).forNodes()).snapshots(List.of()))
                .isEmpty();
        assertThat(requests).allMatch(request -> request.matches("(GET|HEAD) .*"));
    }

    @Test
    void aFailedListingIsReportedAsText() {
        assertThatThrownBy(() -> new Restic(access).snapshots(List.of()))
                .hasMessageContaining("no repository there")
                .hasMessageNotContaining("message_type");
    }

    @Test
    void aMissingBucketIsAnAbsentRepository() {
        var restic = failingS3(404, "NoSuchBucket", "The specified bucket does not exist");
        assertThatThrownBy(restic::repositoryId)
                .hasMessageContaining("no repository there")
                .hasMessageNotContaining("does not respond");
    }

    @Test
    void anUnknownAccessKeyIsNotAnAbsentRepository() {
        var restic =
                failingS3(403, "InvalidAccessKeyId", "The Access Key Id you provided does not exist in our records.");
        assertThatThrownBy(restic::repositoryId).hasMessageEndingWith("check the storage's credentials");
    }

    @Test
    void aWrongSecretKeyPointsToTheCredentials() {
        var restic = failingS3(403, "SignatureDoesNotMatch", "The request signature we calculated does not match.");
        assertThatThrownBy(restic::repositoryId).hasMessageEndingWith("check the storage's credentials");
    }

    @Test
    void exitCodesComeFirstAndMessagesMaySpanLines() {
        var retry = "Stat(<config/>) returned error, retrying after 404.5ms: ";
        assertThat(reason(11, "new wording")).isEqualTo(ResticFailure.Reason.LOCKED);
        assertThat(reason(1, retry + "HEAD\n---\nRESPONSE 404: none")).isEqualTo(ResticFailure.Reason.ABSENT);
        assertThat(reason(1, retry + "connection refused")).isEqualTo(ResticFailure.Reason.OTHER);
    }

    @Test
    void aFailedConnectionSaysWhereTheProxyIsSet() {
        server.stop(0);

        assertThatThrownBy(() -> Restic.prepare(access, true))
                .hasMessageContainingAll("connection refused", "HTTPS_PROXY", "--credentials-file");
    }

    @Test
    void aFinalErrorAnnouncesNoRetryAndAnUnknownCaNamesTheOption() {
        var errors =
                "Save(<data/1>) returned error, retrying after 1.5s: x509: certificate signed by unknown authority";
        assertThat(ResticFailure.of(access, new ChildProcess.Result(1, errors)))
                .hasMessageContainingAll("Save(<data/1>) failed: x509", "--cacert")
                .hasMessageNotContaining("retrying");
    }

    private ResticFailure.Reason reason(int code, String errors) {
        return ResticFailure.of(access, new ChildProcess.Result(code, errors)).reason();
    }

    private Restic failingS3(int status, String code, String text) {
        var body = "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, text);
        server.createContext("/bucket", exchange -> respond(exchange, status, body.getBytes(StandardCharsets.UTF_8)));
        return new Restic(access.toBuilder()
                .setLocation("s3:" + url + "/bucket")
                .addAllEnvironment(Pairs.toMessages(
                        Map.of("AWS_ACCESS_KEY_ID", "test-id", "AWS_SECRET_ACCESS_KEY", "test-secret")))
                .build());
    }

    /** Version 1 of restic's REST protocol. */
    private void serveRest(HttpExchange exchange) throws IOException {
        var method = exchange.getRequestMethod();
        var path = exchange.getRequestURI().getPath();
        requests.add(method + " " + path);
        var file = root.resolve(path.substring(1));
        byte[] body = {};
        int status = 200;
        if (method.equals("POST")) {
            Files.copy(exchange.getRequestBody(), file);
        } else if (!Files.exists(file)) {
            status = 404;
        } else if (method.equals("DELETE")) {
            Files.delete(file);
        } else if (Files.isDirectory(file)) {
            body = JsonMapper.shared().writeValueAsBytes(file.toFile().list());
        } else {
            body = Files.readAllBytes(file);
            var range = exchange.getRequestHeaders()
                    .getOrDefault("Range", List.of("bytes=0-"))
                    .getFirst()
                    .split("[=-]", -1);
            body = Arrays.copyOfRange(
                    body,
                    Integer.parseInt(range[1]),
                    range[2].isEmpty() ? body.length : Integer.parseInt(range[2]) + 1);
        }
        respond(exchange, status, body);
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Connection", "close");
            if (body.length == 0 || exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
                exchange.sendResponseHeaders(status, -1);
                return;
            }
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
