package io.stackctl.cli;

import static io.stackctl.cli.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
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
}
