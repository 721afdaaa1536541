package io.stackctl.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares stackctl with Docker's recorded output for the corpus next to the repository. Known differences are listed
 * with their reasons in {@code corpus/differences.txt}. A listed case that no longer differs also fails the test, which
 * keeps the list current.
 */
@Tag("corpus")
class CorpusTest {
    private static final int SHOWN = 40;
    private static final String OWN = "own-config";

    @Test
    void configPrintsWhatDockerPrints() throws IOException {
        compare(Set.of("config"), "config --compat", CorpusReader.readOrSkip(), ConfigCheck::asPeer);
    }

    @Test
    void configInOurOwnReadingDiffersForListedReasonsOnly() throws IOException {
        compare(Set.of("config", OWN), "config without --compat", CorpusReader.readOrSkip(), ConfigCheck::asOurs);
    }

    @Test
    void aDeployMeansWhatDockerSends() throws IOException {
        List<CorpusCase> recorded = CorpusReader.readOrSkip().stream()
                .filter(one -> one.deploy().isPresent())
                .toList();
        compare(Set.of("deploy"), "deploy", recorded, StackCheck::check);
    }

    @Test
    void convertPrintsTheRequestsThatDockerSends() throws IOException {
        List<CorpusCase> recorded = CorpusReader.readOrSkip().stream()
                .filter(one -> one.deploy().isPresent())
                .toList();
        compare(Set.of("convert"), "convert --compat", recorded, RequestCheck::check);
    }

    private static void compare(
            Set<String> lists, String what, List<CorpusCase> cases, Function<CorpusCase, Verdict> check)
            throws IOException {
        Differences listed = Differences.of(lists);
        boolean ownReading = lists.contains(OWN);
        List<String> failing = new ArrayList<>();
        int equal = 0;
        int differing = 0;
        int wider = 0;
        for (CorpusCase one : cases) {
            boolean expected = listed.names(one);
            switch (check.apply(one)) {
                case Verdict.Equal()
                when expected -> failing.add(one.id() + ": now matches Docker; remove it from differences.txt");
                case Verdict.Equal() -> equal++;
                case Verdict.Different _ when expected -> differing++;
                case Verdict.Different(var details) when ownReading && listed.explainsKeys(details) -> differing++;
                case Verdict.Different(var details) -> failing.add(one.id() + ": " + String.join("; ", details));
                case Verdict.Wider _ when expected -> differing++;
                case Verdict.Wider(var errors) -> {
                    List<String> unexplained = listed.unexplained(errors);
                    if (errors.isEmpty()) {
                        failing.add(one.id() + ": accepted with and without --compat, but Docker refuses it");
                    } else if (unexplained.isEmpty()) {
                        wider++;
                    } else {
                        failing.add(one.id() + ": accepted, but Docker refuses it: " + unexplained);
                    }
                }
            }
        }
        String summary = String.format(
                "corpus, %s: %d cases run, %d equal, %d differing for a listed reason (%d of them accepted with keys of"
                        + " the Compose Specification), %d failing",
                what, cases.size(), equal, differing + wider, wider, failing.size());
        System.out.println(summary);
        assertThat(failing.stream().limit(SHOWN)).as(summary).isEmpty();
    }
}
