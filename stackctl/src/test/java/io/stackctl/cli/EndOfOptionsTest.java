package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndOfOptionsTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "run -d app:1 -- echo one, echo one",
        "run -d -- app:1 echo one, echo one",
        "run -d app:1 -- --version, --version",
        "run -d app:1 -- -- a, -- a",
        "run -d app:1 git log -- a, git log -- a",
        "run -d app:1 --, ''"
    })
    void onlyTheSeparatorAfterTheTargetIsDropped(String line, String expected) {
        var run = CommandRun.of(cluster, line.split(" "));

        assertThat(run.code()).as(run.err()).isZero();
        var arguments = cluster.services.getFirst().spec().container().command().arguments();
        assertThat(String.join(" ", arguments)).isEqualTo(expected);
    }

    @Test
    void execExplainsAMissingCommandAndAMisplacedOption() {
        assertThat(CommandRun.of(cluster, "exec", "web", "--").err()).contains("no command after --");
        assertThat(CommandRun.of(cluster, "exec", "web", "-it", "--", "sh").err())
                .contains("options must come before the service");
    }
}
