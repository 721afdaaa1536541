package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands in containers on a real engine, from a terminal or a pipe. */
@Tag("e2e")
class ExecTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static TestEngine engine;
    private static Installation host;

    @TempDir
    static Path root;

    @BeforeAll
    static void deploy() throws IOException {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
        host = Installation.founded(root, engine.host());
        var deployed = host.query(
                "deploy",
                "-c",
                host.write("stack.yml", """
                services:
                  web:
                    image: %s
                    command: ["sleep", "100000"]
                    stop_grace_period: 1s
                    deploy: {replicas: 2, update_config: {monitor: 1s}}
                """.formatted(TestImages.BOX)).toString(),
                "demo");
        assertThat(deployed.code()).as(deployed.all()).isZero();
    }

    @AfterAll
    static void stop() {
        host.close();
        engine.close();
    }

    @Test
    void bothOutputsAndTheExitCodeAreTheCommandsOwn() {
        var ended = host.run(
                "exec",
                "-e",
                "GREETING=hello",
                "-w",
                "/bin",
                "demo_web.2",
                "sh",
                "-c",
                "echo $GREETING; pwd >&2; exit 42");
        assertThat(ended).isEqualTo(new Installation.Ended(42, "hello\n", "/bin\n"));
    }

    @Test
    void aContainerThatIsNotHealthyYetTakesCommandsAndFilesAndShowsItsLog() throws IOException {
        var file = host.write("starting.yml", """
                services:
                  db:
                    image: %s
                    command: ["sh", "-c", "echo waiting; exec sleep 100000"]
                    stop_grace_period: 1s
                    healthcheck: {test: ["CMD", "false"], interval: 1s, start_period: 10m}
                """.formatted(TestImages.BOX));
        good("deploy", "--detach", "-c", file.toString(), "early");
        try {
            Await.until(
                    "exec works",
                    LIMIT,
                    () -> host.query("exec", "early_db", "--", "true").code() == 0);

            good("cp", file.toString(), "early_db:/copied");
            assertThat(good("exec", "early_db.1", "--", "cat", "/copied")).contains("start_period");
            assertThat(good("logs", "early_db")).contains("waiting");
            assertThat(good("ps", "early")).contains("Starting");
        } finally {
            good("rm", "early");
        }
    }

    @Test
    void whatIsPipedInComesOutWholeAndTheCommandSeesItsEnd() {
        var text = "0123456789abcdef".repeat(1 << 16);
        var ended = host.run(text.getBytes(StandardCharsets.US_ASCII), "exec", "-i", "demo_web", "cat");
        assertThat(ended.code()).as(ended.errors()).isZero();
        assertThat(ended.output().equals(text)).as("1 MB is returned unchanged").isTrue();
    }

    @Test
    void aTerminalHasTheSizeOfTheUsersWindow() {
        var ended = host.runAtTerminal(
                33, 77, "exec", "-it", "demo_web", "sh", "-c", "'until stty size | grep 77; do sleep 0.1; done'");
        assertThat(ended.output()).as(ended.all()).contains("33 77");
        assertThat(ended.code()).isZero();
    }

    @Test
    void aWindowThatGetsAnotherSizeIsFollowed() throws IOException {
        var tool = String.join(" ", host.command("exec", "demo_web.2", "test", "-e", "/tmp/looked"));
        var ended = host.runBeside(
                "until " + tool + "; do :; done; stty cols 99 </dev/tty",
                33,
                77,
                "exec",
                "-it",
                "demo_web.2",
                "sh",
                "-c",
                "'touch /tmp/looked; until stty size | grep 99; do sleep 0.1; done'");
        assertThat(ended.output()).as(ended.all()).contains("33 99");
    }

    @Test
    void whatCannotRunIsReportedWithTheEnginesMessageOrOurs() {
        var missing = host.query("exec", "demo_web", "no-such-program");
        assertThat(missing.code()).as(missing.all()).isIn(126, 127);
        assertThat(missing.all()).contains("no-such-program");

        var unknown = host.query("exec", "demo_wep", "true");
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.errors()).contains("no such task or service: demo_wep (did you mean demo_web?)");

        var piped = host.query("exec", "-it", "demo_web", "sh");
        assertThat(piped.errors()).contains("the input device is not a TTY");
    }

    @Test
    void aForwardedPortReachesAServerOnTheContainersLoopbackAndFollowsItsReplacement() throws Exception {
        var file = host.write("private.yml", """
                services:
                  db:
                    image: %s
                    command: ["sh", "-c", "hostname > /tmp/name; seq 300000 > /tmp/large; exec httpd -f -p 127.0.0.1:81 -h /tmp"]
                    stop_grace_period: 1s
                    deploy: {update_config: {monitor: 1s}}
                """.formatted(TestImages.BOX));
        good("deploy", "-c", file.toString(), "private");
        var forwarding = host.start("port-forward", "private_db", "0:81");
        try {
            int port = localPort(forwarding);
            var first = good("exec", "private_db", "hostname");
            assertThat(exchange(port, "GET /name HTTP/1.0\r\n\r\n")).endsWith(first);
            assertThat(exchange(port, "GET /large HTTP/1.0\r\n\r\n")
                            .endsWith(good("exec", "private_db", "cat", "/tmp/large")))
                    .as("2 MB arrive unchanged")
                    .isTrue();
            assertThat(host.query("port-forward", "private_db", port + ":81").errors())
                    .contains("cannot listen on 127.0.0.1:" + port);

            good("service", "update", "--force", "private_db");
            assertThat(exchange(port, "GET /name HTTP/1.0\r\n\r\n"))
                    .endsWith(good("exec", "private_db", "hostname"))
                    .doesNotEndWith(first);
            assertThat(forwarding.errorsSoFar()).isEmpty();
        } finally {
            forwarding.process().destroy();
            good("rm", "private");
        }
    }

    @Test
    void aForwardedPortReportsARefusalAndThenCarriesAnUploadToItsEnd() throws Exception {
        var forwarding = host.start("port-forward", "demo_web.2", "0:82");
        try {
            int port = localPort(forwarding);
            assertThatThrownBy(() -> exchange(port, "")).isInstanceOf(SocketException.class);
            // The reason is the JDK's text, to which some builds add the name of the system call.
            var refusal = "cannot connect to port 82 of .*: Connection refused( \\(connect failed\\))?\n";
            Await.until(
                    "the cause is printed",
                    LIMIT,
                    () -> forwarding.errorsSoFar().matches(refusal));

            var _ = host.start("exec", "demo_web.2", "busybox", "nc", "-l", "-p", "82", "-e", "busybox", "wc", "-c");
            Await.until(
                    "the server listens",
                    LIMIT,
                    () -> good("exec", "demo_web.2", "busybox", "netstat", "-ltn")
                            .contains(":82 "));
            assertThat(exchange(port, "x".repeat(3_000_000))).isEqualTo("3000000\n");
        } finally {
            forwarding.process().destroy();
        }
    }

    @Test
    void aPortForwardWithBadArgumentsEndsAtOnce() {
        for (var ports : List.of("0", "65536", "db", "1:2:3", "53/udp", "80:")) {
            assertThat(host.query("port-forward", "demo_web", ports).errors()).contains("invalid port " + ports);
        }
        assertThat(host.query("port-forward", "demo_wep", "0:80").errors()).contains("did you mean demo_web?");
    }

    private static int localPort(Installation.Running forwarding) throws IOException {
        Await.until(
                "the port is open", LIMIT, () -> forwarding.output().toFile().length() > 0);
        return Integer.parseInt(Files.readString(forwarding.output()).split("[: ]", -1)[2]);
    }

    private static String exchange(int port, String request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void theNodeReportsTheVersionOfItsDaemon() {
        assertThat(good("node", "ls", "--format", "{{.Version}}"))
                .isNotBlank()
                .isEqualTo(good("version", "--format", "{{.Daemon.Version}}"));
    }

    @Test
    void aCommandEndsWithItsClient() throws IOException {
        var running = host.start("exec", "demo_web.1", "sleep", "4242");
        Await.until("the command runs", LIMIT, () -> runs("sleep 4242"));
        running.process().destroy();
        Await.until("the command has exited", LIMIT, () -> !runs("sleep 4242"));
    }

    @Test
    void filesGoInAndComeOutAsTheyAre() throws IOException {
        var site = root.resolve("site");
        var directory = Files.createDirectories(site.resolve("pictures"));
        Files.writeString(directory.resolve("a b.txt"), "hello");
        Files.createSymbolicLink(directory.resolve("link"), Path.of("a b.txt"));
        good("cp", site.toString(), "demo_web.2:/var");
        assertThat(good("exec", "demo_web.2", "sh", "-c", "cat /var/site/pictures/link; stat -c %u /var/site"))
                .isEqualTo("hello0\n");
        good("cp", site + "/.", "demo_web.2:/srv");
        good("cp", directory.resolve("a b.txt").toString(), "demo_web.2:/srv/pictures/b.txt");

        good("cp", "demo_web.2:/srv", root.resolve("out").toString());
        assertThat(root.resolve("out/pictures/b.txt")).hasContent("hello");
        assertThat(Files.readSymbolicLink(root.resolve("out/pictures/link"))).isEqualTo(Path.of("a b.txt"));
        good("cp", "demo_web.2:/srv/pictures/b.txt", root.resolve("out").toString());
        assertThat(root.resolve("out/b.txt")).hasContent("hello");
    }

    @Test
    void whatCannotBeCopiedIsReportedAndChangesNothing() {
        assertThat(host.query("cp", "demo_web:/no/such/file", root.toString()).errors())
                .contains("/no/such/file");
        assertThat(host.query("cp", "/etc/hostname", "demo_web:/no/such/folder/")
                        .errors())
                .contains("no such directory: demo_web:/no/such/folder/");
        assertThat(host.query("cp", "/etc", "demo_web:/bin/busybox").errors())
                .contains("demo_web:/bin/busybox is a file, but /etc is a directory");
        assertThat(host.query("cp", "/etc", "/tmp").errors()).contains("must be a container path");
    }

    @Test
    void anAttachedClientSeesWhatTheProcessReportsAndItsEnd() throws IOException {
        var deployed = host.query(
                "deploy",
                "-c",
                host.write("console.yml", """
                services:
                  console:
                    image: %s
                    command: ["sh", "-c", "read line; echo you said $$line; exit 5"]
                    stdin_open: true
                    deploy: {restart_policy: {condition: none}, update_config: {monitor: 1s}}
                """.formatted(TestImages.BOX)).toString(),
                "console");
        assertThat(deployed.code()).as(deployed.all()).isZero();
        var ended = host.run("hello\n".getBytes(StandardCharsets.US_ASCII), "attach", "console_console");
        assertThat(ended).isEqualTo(new Installation.Ended(5, "you said hello\n", ""));
        good("rm", "console");
    }

    @Test
    void topReportsWhatEachTaskUses() {
        assertThat(good("top", "--no-stream", "--format", "{{.Name}} {{.CPUPerc}} {{.MemUsage}}", "demo"))
                .containsPattern("(?m)^demo_web\\.1 \\d+\\.\\d% .*iB / .*iB$")
                .contains("demo_web.2 ");
        assertThat(good("top", "--no-stream", "--by", "service", "--format", "{{.Name}} {{.Tasks}}", "demo_web"))
                .isEqualTo("demo_web 2\n");
    }

    @Test
    void eachUseIsInTheEvents() {
        good("exec", "demo_web.1", "true");
        good("cp", "/etc/hostname", "demo_web.1:/tmp");
        // The event is recorded asynchronously as the command exits.
        Await.until("both events are recorded", LIMIT, () -> {
            var events = good("events", "--since", "1h", "--format", "{{.Event}} {{.Name}}");
            return events.contains("exec demo_web.1\n") && events.contains("copy demo_web.1\n");
        });
    }

    private static String good(String... arguments) {
        var ended = host.run(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output();
    }

    @Test
    void aTaskIsRunOnceLikeThoseOfAServiceAndThenRemoved() {
        var run = host.run(
                "run", "-e", "GREETING=hello", "demo_web", "sh", "-c", "echo $GREETING; echo trouble >&2; exit 3");
        assertThat(run).isEqualTo(new Installation.Ended(3, "hello\n", "trouble\n"));
        assertThat(host.query("service", "ls", "--format", "{{.Name}}").output())
                .isEqualTo("demo_web\n");
    }

    @Test
    void runPassesBinaryInputAndOutputUnchanged() {
        var text = "no newline\0\r".repeat(1 << 16);
        var ended = host.run(text.getBytes(StandardCharsets.US_ASCII), "run", "demo_web", "cat");
        assertThat(ended.code()).as(ended.errors()).isZero();
        assertThat(ended.output().equals(text))
                .as("the input is returned unchanged")
                .isTrue();
    }

    @Test
    void aRunWithEndlessOutputEndsAfterItsReader() throws IOException {
        var ended = host.shell("{ stackctl run --name endless demo_web cat /dev/zero; echo code $? >&2; } | head -c 3");
        assertThat(ended.output()).as(ended.errors()).hasSize(3);
        assertThat(ended.errors()).contains("stdout was closed", "code 1");
        assertThat(host.query("service", "ls").output()).doesNotContain("endless");
    }

    @Test
    void anImageThatIsNotThereEndsARunWithTheReason() {
        var run = host.query("run", "test/nothing:1", "true");
        assertThat(run.code()).as(run.all()).isEqualTo(1);
        assertThat(run.errors()).contains("test/nothing:1");
    }

    private static boolean runs(String command) {
        return host.query("exec", "demo_web.1", "ps", "-o", "args")
                .output()
                .lines()
                .anyMatch(command::equals);
    }
}
