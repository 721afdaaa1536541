package io.stackctl.cli.commands.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void theSameOptionsOfOtherProgramsAreKept() {
        assertThat(BuildAdvice.commandLine(List.of("run", "web", "psql", "-a", "-p", "5433"), 5))
                .isEqualTo("stackctl run --build web psql -a -p 5433");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql|-uroot|-phunter2",
                "mongosh|-u|root|-p|hunter2",
                "redis-cli|-a|hunter2",
                "goose|mysql|root:hunter2@tcp(db)/shop|up",
                "sh|-c|migrate --password hunter2",
                "sh|-c|mysql -phunter2 < schema.sql",
                "sh|-c|migrate pg://u:hunter2@db/x?sslkey=client"
            })
    void thePasswordsOfCommonDatabaseClientsAreLeftOut(String command) {
        var line = List.of(("run|web|" + command).split("\\|", -1));

        assertThat(BuildAdvice.commandLine(line, line.size() - 1))
                .startsWith("stackctl run --build web ")
                .doesNotContain("hunter2");
    }
}
