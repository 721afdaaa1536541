package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.wire.process.Program;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests shell completion of partial command lines. */
class CompletionTest {
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void fill() {
        cluster.stacks.add("shop");
        cluster.services.add(service("web").build());
        cluster.services.add(service("worker").build());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String[] requested(String line) {
        return Stream.concat(Stream.of("__complete", "--"), Stream.of(line.split(" ", -1)))
                .toArray(String[]::new);
    }

    /** Returns the completion candidates without their descriptions. */
    private List<String> completed(String line) {
        var run = CommandRun.of(cluster, requested(line));
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).isEmpty();
        var words = new ArrayList<String>();
        run.out().lines().forEach(word -> words.add(word.substring(0, word.indexOf('\t'))));
        return words;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '~',
            value = {
                "dep ~ deploy",
                "status --wait sh ~ shop",
                "secret r ~ rm",
                "-H unix:///x.sock --stale secret r ~ rm",
                "help secret r ~ rm",
                "ps --no-t ~ --no-trunc",
                "ps --conte ~ --context",
                "ls -o js ~ json",
                "ls --output=js ~ --output=json",
                "ls --stale=f ~ --stale=false",
                "completion z ~ zsh",
                "swarm join-token w ~ worker",
                "deploy -c ~ -c",
                "deploy -c docker- ~ :files",
                "deploy --compose-file=docker- ~ :files",
                "ps d ~ demo",
                "ps --filter name=web --no-trunc d ~ demo",
                "rm shop d ~ demo",
                "services s ~ shop",
                "logs demo_wo ~ demo_worker",
                "service ps demo_web demo_wo ~ demo_worker",
                "exec -it demo_wo ~ demo_worker",
                "--context def ~ default",
            })
    void theWordIsFound(String line, String word) {
        assertThat(completed(line)).containsExactly(word);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "ps demo d",
                "nothing d",
                "exec demo_web l",
                "exec demo_web ls --no",
                "secret create d",
                "run --name d",
                "deploy --message d",
                "--no-such-flag=d",
                "__comp"
            })
    void wordsThatAreFreeOrTooManyHaveNoProposals(String line) {
        assertThat(completed(line)).isEmpty();
    }

    @Test
    void everyCommandIsProposedByItsFirstNameAndWithItsMeaning() {
        var run = CommandRun.of(cluster, requested("node "));
        assertThat(run.out())
                .startsWith("add\tInstall servers over SSH ")
                .contains("\ndemote\tDemote one or more managers ")
                .contains("\nls\tList nodes in the swarm\n")
                .doesNotContain("list\t");
    }

    @Test
    void whereNoDaemonRespondsThereAreWordsButNoNames() {
        assertThat(CommandRun.withoutDaemon(requested("config l")).out()).startsWith("ls\t");
        var names = CommandRun.withoutDaemon(requested("ps "));
        assertThat(names.out() + names.err()).isEmpty();
        assertThat(names.code()).isZero();
    }

    @Test
    @Tag("slow")
    @Timeout(30)
    void aClusterThatNeverAnswersDoesNotBlockTheShell() throws Exception {
        var stopped = new CountDownLatch(1);
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var context = new CommandContext(
                new Terminal(stream, stream, InputStream.nullInputStream(), false, false),
                Map.of("STACKCTL_CONFIG", "/nonexistent"),
                InstantSource.system(),
                _ -> {
                    try {
                        return new SynchronousQueue<ClusterClient>().take();
                    } finally {
                        stopped.countDown();
                    }
                },
                new GlobalOptions());

        assertThat(Stackctl.run(context, requested("ps "))).isZero();

        assertThat(output.size()).isZero();
        stopped.await();
    }

    /** As on macOS, there is no timeout, mapfile or compopt, and an option stays one word with its value. */
    @ParameterizedTest
    @CsvSource({
        "dep, deploy, deploy",
        "--output=js, --output=json, json",
        "a, :files, a dir|a file",
        "--in=a, :folders, a dir"
    })
    void theBashScriptNeedsNothingThatAMacLacks(String typed, String answer, String offered, @TempDir Path directory)
            throws Exception {
        Files.writeString(
                directory.resolve("script"),
                CommandRun.withoutDaemon("completion", "bash").out());
        Files.createFile(directory.resolve("a file"));
        Files.createDirectory(directory.resolve("a dir"));
        var shell = new Program(List.of("bash", "--norc", "-c", """
                PATH=/nonexistent COMP_WORDBREAKS=' =:' answer=$2
                enable -n mapfile readarray compopt
                stackctl() { echo "$answer"; }
                . ./script
                COMP_LINE="stackctl $1" COMP_WORDS=(stackctl "$1") COMP_CWORD=1
                COMP_POINT=${#COMP_LINE}
                _stackctl
                printf '%s\\n' "${COMPREPLY[@]}"
                """, "bash", typed, answer)).directory(directory);

        var result = shell.run(Duration.ofSeconds(30), 1 << 10);

        assertThat(result.errors()).isEmpty();
        assertThat(result.output().text().lines()).containsExactlyInAnyOrder(offered.split("\\|", -1));
    }
}
