package io.stackctl.cli.commands.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.stackctl.cli.ProcessRun;
import io.stackctl.cli.client.ConditionalChange;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DashboardTest {
    private static final int LIMIT = (int) Duration.ofMinutes(1).toMillis();

    @TempDir
    private Path directory = Path.of("");

    private Dashboard dashboard;
    private URI page;

    @BeforeEach
    void start() throws Exception {
        dashboard = new Dashboard(directory);
        page = dashboard.address();
    }

    @AfterEach
    void stop() {
        dashboard.close();
    }

    /** Writes the request manually, because the JDK's HTTP clients do not allow the headers of a cross-site request. */
    private Socket send(String method, String path, String... headers) throws IOException {
        var socket = new Socket(page.getHost(), page.getPort());
        socket.setSoTimeout(LIMIT);
        var lines = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
        if (List.of(headers).stream().noneMatch(header -> header.startsWith("Host:"))) {
            lines.append("Host: ").append(page.getAuthority()).append("\r\n");
        }
        List.of(headers).forEach(header -> lines.append(header).append("\r\n"));
        lines.append("Content-Length: 0\r\nConnection: close\r\n\r\n");
        socket.getOutputStream().write(lines.toString().getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    private String query(String method, String path, String... headers) throws IOException {
        try (var socket = send(method, path, headers)) {
            return reader(socket).lines().collect(Collectors.joining("\n"));
        }
    }

    private String own(String path) {
        return page.getPath() + path;
    }

    private static void awaitEvent(BufferedReader events, Predicate<String> wanted) throws IOException {
        for (var line = events.readLine(); line != null; line = events.readLine()) {
            if (line.startsWith("data: ") && wanted.test(line)) {
                return;
            }
        }
        throw new AssertionError("the stream ended before the expected event");
    }

    @Test
    void thePageIsServedToAnyClientWithItsAddress() throws Exception {
        assertThat(query("GET", own("")))
                .startsWith("HTTP/1.1 200")
                .contains("<title>stackctl</title>")
                .containsIgnoringCase("frame-ancestors 'none'");
        assertThat(query("GET", own("page.js"))).contains("use strict");
        assertThat(query("GET", "/")).startsWith("HTTP/1.1 404").doesNotContain("<title>");
        assertThat(query("GET", "/" + "x".repeat(32) + "/")).startsWith("HTTP/1.1 404");
    }

    @Test
    void anotherSiteLearnsAndChangesNothingEvenWithTheAddress() throws Exception {
        var scale = own("do?what=scale&name=demo_web&number=5" + dashboard.seen());
        var marked = "X-Stackctl: page";
        assertThat(query("POST", scale, marked, "Origin: https://example.com")).startsWith("HTTP/1.1 404");
        assertThat(query("POST", scale, marked, "Sec-Fetch-Site: cross-site")).startsWith("HTTP/1.1 404");
        assertThat(query("POST", scale, marked, "Host: example.com:" + page.getPort()))
                .startsWith("HTTP/1.1 404");
        assertThat(query("POST", scale)).startsWith("HTTP/1.1 400");
        assertThat(query("GET", scale, marked)).startsWith("HTTP/1.1 400");
        assertThat(query("GET", own("history?stack=demo"), "Host: example.com")).startsWith("HTTP/1.1 404");
        assertThat(query("OPTIONS", scale, "Origin: https://example.com")).doesNotContainIgnoringCase("Access-Control");
        assertThat(dashboard.cluster().state().tasks().values()).hasSize(2);
    }

    @Test
    void changesComeAsTheyHappen() throws Exception {
        try (var socket = send("GET", own("cluster"));
                var events = reader(socket)) {
            awaitEvent(events, data -> data.contains("\"replicas\":\"2/2\""));
            assertThat(query(
                            "POST", own("do?what=scale&name=demo_web&number=3" + dashboard.seen()), "X-Stackctl: page"))
                    .contains("\"code\":0");
            awaitEvent(events, data -> data.contains("\"replicas\":\"3/3\"") && data.contains("\"demo_web.3\""));
        }
    }

    @Test
    void anActionPassesOnTheWarningsOfItsCommand() throws Exception {
        var spread = ProcessRun.of(
                dashboard.cluster(),
                "service",
                "update",
                "-d",
                "--placement-pref-add",
                "spread=node.labels.zoen",
                "demo_web");
        assertThat(spread.err()).contains("WARNING: service demo_web: spreading over node.labels.zoen");

        assertThat(query("POST", own("do?what=scale&name=demo_web&number=3" + dashboard.seen()), "X-Stackctl: page"))
                .contains("\"code\":0", "\"notices\":\"WARNING: service demo_web: spreading over node.labels.zoen");
    }

    @Test
    void anActionWithAHazardRunsOnceItsTokenIsSent() throws Exception {
        dashboard.splitVolume();
        String scale = "do?what=scale&name=demo_web&number=3" + dashboard.seen();

        assertThat(query("POST", own(scale), "X-Stackctl: page"))
                .contains("\"code\":8", "\"harm\":\"the replicas would", "\"accept\":\"split:demo_data\"");
        assertThat(query("POST", own(scale + "&accept=split:other,split:demo_data"), "X-Stackctl: page"))
                .contains("\"code\":0");
    }

    @Test
    void whatACommandRefusesIsReportedWithItsMessage() throws Exception {
        assertThat(query("POST", own("do?what=restart&name=none" + dashboard.seen()), "X-Stackctl: page"))
                .contains("\"code\":1")
                .contains("no such service: none");
        assertThat(query("POST", own("do?what=scale&name=--help&number=1" + dashboard.seen()), "X-Stackctl: page"))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void noActionAppliesToAStackThatHasChangedSinceItWasSeen() throws Exception {
        String seen = dashboard.seen();
        dashboard.deploy("demo", """
                services:
                  web: {image: "app:2", deploy: {replicas: 2, update_config: {monitor: 1ms}}}
                """, "--canary=1");
        var before = dashboard.cluster().state();

        for (String action : List.of(
                "scale&name=demo_web&number=3",
                "rollback&name=demo_web",
                "resume&name=demo_web",
                "promote&name=demo",
                "abort&name=demo",
                "undo&name=demo",
                "restore&name=demo&number=1")) {
            assertThat(query("POST", own("do?what=" + action + seen), "X-Stackctl: page"))
                    .as(action)
                    .contains("\"code\":7", "\"effect\":\"none\"", "demo has changed since you saw its revision 1");
            assertThat(query("POST", own("do?what=" + action), "X-Stackctl: page"))
                    .startsWith("HTTP/1.1 400");
        }
        assertThat(dashboard.cluster().state().services().values())
                .containsExactlyElementsOf(before.services().values().toList());
    }

    @Test
    void aStackThatWasRemovedAndDeployedAgainIsNotTheOneThatWasSeen() throws Exception {
        String seen = dashboard.seen();
        dashboard.good("rm", "demo");
        dashboard.deploy("app:2", 2);

        assertThat(query("POST", own("do?what=restart&name=demo_web" + seen), "X-Stackctl: page"))
                .contains("\"code\":7", "demo has changed");
    }

    @Test
    void aChangeWithoutAResponseHasAnUnknownEffect() throws Exception {
        ClientInterceptor timeOut = new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                boolean isChange = "Operate".equals(method.getBareMethodName());
                return next.newCall(method, isChange ? options.withDeadlineAfter(-1, TimeUnit.SECONDS) : options);
            }
        };
        var result = ProcessRun.dashboardRunner(() -> dashboard.cluster().channel(timeOut))
                .run(List.of("promote", "--detach", "demo"), List.of());

        assertThat(result.code()).isOne();
        assertThat(result.effect()).isEqualTo(ConditionalChange.Effect.UNKNOWN);
    }

    @Test
    void theHistoryHasWhatEachRevisionChanged() throws Exception {
        dashboard.deploy("app:2", 2);
        assertThat(query("GET", own("history?stack=demo")))
                .contains("~ service web")
                .contains("app:1 -> app:2")
                .contains("oldest retained revision");
    }

    @Test
    void theLogOfATaskIsFollowed() throws Exception {
        var task = dashboard.cluster().state().tasks().values().findFirst().orElseThrow();
        dashboard.cluster().engine().write(task.id().value(), "<b>hello</b>", false);
        try (var socket = send("GET", own("logs?of=" + task.id()));
                var events = reader(socket)) {
            awaitEvent(events, data -> data.contains("hello"));
        }
    }
}
