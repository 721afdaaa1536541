package io.stackctl.cli.commands.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildAdviceTest {
    @Test
    void theFlagGoesBeforeTheServiceAndWordsAreQuoted() {
        assertThat(BuildAdvice.commandLine(List.of("--context", "prod", "run", "--", "web", "sh", "-c", "a; b"), 4))
                .isEqualTo("stackctl --context prod run --build -- web COMMAND");
        assertThat(BuildAdvice.commandLine(List.of("run", "-c", "my file.yml", "--with-registry-auth", "web"), 1))
                .isEqualTo("stackctl run -c 'my file.yml' --with-registry-auth --build web");
    }

    @ParameterizedTest
    @CsvSource({
        "-e DB_PW=hunter2, -e DB_PW=VALUE",
        "-eDB_PW=hunter2, -eDB_PW=VALUE",
        "-e=DB_PW=hunter2, -e=DB_PW=VALUE",
        "-ite DB_PW=hunter2, -ite DB_PW=VALUE",
        "--env DB_PW=hunter2=x, --env DB_PW=VALUE",
        "--env=DB_PW=hunter2, --env=DB_PW=VALUE",
        "-e DB_PW, -e DB_PW",
        "--env-file=prod.env, --env-file=prod.env"
    })
    void onlyTheValuesOfVariablesAreLeftOutOfTheOptions(String options, String shown) {
        var line = List.of(("run " + options + " web").split(" ", -1));

        assertThat(BuildAdvice.commandLine(line, 1).replace("'", ""))
                .isEqualTo("stackctl run " + shown + " --build web");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set-password|admin|hunter2",
                "migrate|--password|hunter2|pg://u:hunter2@db/x",
                "mysql|-uroot|-phunter2",
                "mongosh|-u|root|-p|hunter2",
                "redis-cli|-a|hunter2",
                "goose|mysql|root:hunter2@tcp(db)/shop|up",
                "sh|-c|migrate --password hunter2",
                "sh|-c|mysql -phunter2 < schema.sql",
                "sh|-c|migrate pg://u:hunter2@db/x?sslkey=client"
            })
    void noWordOfTheContainersCommandIsRepeated(String command) {
        var line = List.of(("run|web|" + command).split("\\|", -1));

        assertThat(BuildAdvice.commandLine(line, line.size() - 1)).isEqualTo("stackctl run --build web COMMAND");
    }
}
