package io.stackctl.cli.commands.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BuildAdviceTest {
    @Test
    void theFlagGoesBeforeTheServiceAndWordsAreQuoted() {
        assertThat(BuildAdvice.commandLine(List.of("--context", "prod", "run", "--", "web", "sh", "-c", "a; b"), 4))
                .isEqualTo("stackctl --context prod run --build -- web sh -c 'a; b'");
        assertThat(BuildAdvice.commandLine(List.of("run", "--with-registry-auth", "web", "migrate"), 2))
                .isEqualTo("stackctl run --with-registry-auth --build web migrate");
    }

    @Test
    void valuesThatLookLikeSecretsAreLeftOut() {
        var line = List.of(
                "run", "--env=DB_PASSWORD=hunter2", "web", "migrate", "--password", "hunter2", "pg://u:hunter2@db/x");

        assertThat(BuildAdvice.commandLine(line, 5))
                .doesNotContain("hunter2")
                .contains("DB_PASSWORD=...", "--build web migrate --password ... pg://u:...@db/x");
    }
}
