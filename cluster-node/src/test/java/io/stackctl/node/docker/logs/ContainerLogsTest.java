package io.stackctl.node.docker.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.ContainerRuntime.LogQuery;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Engines store long log lines in 16 KiB chunks, each with a timestamp, and their tail option counts chunks. */
class ContainerLogsTest {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z '").withZone(ZoneOffset.UTC);
    private static final Pattern TAIL = Pattern.compile("tail=(\\d+)");

    private final List<Piece> pieces = new CopyOnWriteArrayList<>();
    private boolean terminal;
    private long nanos;
    private HttpServer engine;
    private DockerRuntime runtime;

    private record Piece(int stream, String text) {}

    @BeforeEach
    void start() throws IOException {
        engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", this::respond);
        engine.start();
        runtime = new DockerRuntime(
                URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort()),
                new Owner(new ClusterId("cluster-1"), new NodeId("node-1")));
    }

    @AfterEach
    void stop() {
        runtime.close();
        engine.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        var target = exchange.getRequestURI().toString();
        var response = target.endsWith("/version")
                ? "{\"ApiVersion\": \"1.41\"}".getBytes(StandardCharsets.UTF_8)
                : target.contains("/logs?")
                        ? output(target)
                        : ("{\"Id\": \"c1\", \"Config\": {\"Tty\": " + terminal + "}}")
                                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, 0);
        try (var body = exchange.getResponseBody()) {
            body.write(response);
        }
    }

    private byte[] output(String target) {
        var tail = TAIL.matcher(target);
        int from = tail.find() ? Math.max(0, pieces.size() - Integer.parseInt(tail.group(1))) : 0;
        var output = new ByteArrayOutputStream();
        for (var piece : pieces.subList(from, pieces.size())) {
            if (!terminal) {
                output.writeBytes(ByteBuffer.allocate(8)
                        .put((byte) piece.stream())
                        .position(4)
                        .putInt(piece.text().length())
                        .array());
            }
            output.writeBytes(piece.text().getBytes(StandardCharsets.US_ASCII));
        }
        return output.toByteArray();
    }

    private void write(int stream, String line) {
        nanos++;
        var stamp = STAMP.format(Instant.ofEpochSecond(1_800_000_000, nanos));
        var rest = line + "\n";
        while (rest.length() > EngineLogChunk.FULL_CHUNK_BYTES) {
            keep(stream, stamp + rest.substring(0, EngineLogChunk.FULL_CHUNK_BYTES));
            rest = rest.substring(EngineLogChunk.FULL_CHUNK_BYTES);
        }
        keep(stream, stamp + rest);
    }

    private void keep(int stream, String text) {
        pieces.add(new Piece(stream, text));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void attributesAreSeparatedFromEveryChunkOfALine(boolean ofTerminal) throws RuntimeFailure {
        terminal = ofTerminal;
        var stamp = STAMP.format(Instant.ofEpochSecond(1_800_000_000));
        var full = "x".repeat(EngineLogChunk.FULL_CHUNK_BYTES);
        keep(1, stamp + "a=b+c " + full);
        keep(1, stamp + "a=b+c the end\r\n");
        keep(1, stamp + " " + full);
        keep(1, stamp + "  d=e\n");

        try (var logs = runtime.logs("c1", new LogQuery(false, 0, 0, -1, true, true, 1 << 20, true))) {
            assertThat(List.of(logs.next().orElseThrow(), logs.next().orElseThrow()))
                    .map(line -> new String(line.text().toArray(), StandardCharsets.UTF_8) + "|" + line.attributes()
                            + "|" + line.carriageReturn())
                    .containsExactly(full + "the end|a=b+c|true", full + " d=e||false");
            assertThat(logs.next()).isEmpty();
        }
    }

    private List<String> read(long tail) throws RuntimeFailure {
        var lines = new ArrayList<String>();
        try (var logs = runtime.logs("c1", new LogQuery(false, 0, 0, tail, true, true))) {
            for (var line = logs.next(); line.isPresent(); line = logs.next()) {
                assertThat(line.get().nanos()).isGreaterThan(1_800_000_000_000_000_000L);
                lines.add(new String(line.get().text().toArray(), StandardCharsets.UTF_8));
            }
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongLineIsOneLineHoweverManyAreRequested(boolean ofTerminal) throws RuntimeFailure {
        terminal = ofTerminal;
        var longLine = "x".repeat(40_000);
        var exact = "y".repeat(EngineLogChunk.FULL_CHUNK_BYTES);
        write(1, "before");
        write(1, longLine);
        write(1, exact);
        write(1, "");
        write(1, longLine + "z");

        assertThat(read(-1)).containsExactly("before", longLine, exact, "", longLine + "z");
        assertThat(read(1)).containsExactly(longLine + "z");
        assertThat(read(4)).containsExactly(longLine, exact, "", longLine + "z");
        assertThat(read(100)).hasSize(5);
    }

    @Test
    void theLastLinesOfALogOfLongOnesAreWhole() throws RuntimeFailure {
        for (int i = 0; i < 200; i++) {
            write(1, i + "x".repeat(50_000));
        }
        assertThat(read(100))
                .hasSize(100)
                .allMatch(line -> line.length() > 50_000)
                .last()
                .asString()
                .startsWith("199x");
    }

    @Test
    void bothStreamsMayBeInTheMiddleOfALine() throws RuntimeFailure {
        write(1, "o".repeat(20_000));
        write(2, "e".repeat(20_000));
        var second = pieces.remove(1);
        pieces.add(2, second);

        assertThat(read(-1)).containsExactly("o".repeat(20_000), "e".repeat(20_000));
    }

    /** The "local" log driver of engine 20.10 omits the line feed of a long line. */
    @Test
    void aShortPieceEndsItsLineAlsoWithoutALineFeed() throws RuntimeFailure {
        write(1, "x".repeat(20_000));
        var last = pieces.removeLast();
        pieces.add(new Piece(1, last.text().strip()));
        write(1, "after");

        assertThat(read(-1)).containsExactly("x".repeat(20_000), "after");
    }

    @Test
    void aLineWithoutEndIsCutAndReportsIt() throws RuntimeFailure {
        write(1, "x".repeat(5 << 20));

        var lines = read(-1);
        assertThat(lines).hasSize(6).allMatch(line -> line.length() <= (1 << 20) + LogLines.SPLIT_MARKER.length());
        assertThat(lines.subList(0, 4)).allMatch(line -> line.endsWith("x" + LogLines.SPLIT_MARKER));
        assertThat(String.join("", lines).replace(LogLines.SPLIT_MARKER, "")).hasSize(5 << 20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheEngineCannotReadIsItsErrorAndNoOutput(boolean ofTerminal) throws RuntimeFailure {
        terminal = ofTerminal;
        write(1, "before");
        keep(3, "Error grabbing logs: invalid character 'g'\n");

        for (long tail : new long[] {-1, 5}) {
            try (var logs = runtime.logs("c1", new LogQuery(false, 0, 0, tail, true, true))) {
                assertThat(logs.next()).isPresent();
                assertThatThrownBy(logs::next).hasMessage("Error grabbing logs: invalid character 'g'");
            }
        }
    }
}
