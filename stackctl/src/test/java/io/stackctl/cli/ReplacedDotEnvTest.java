package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a file with {@code --env-file staging.env} beside production's {@code .env}. */
class ReplacedDotEnvTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # service | staging.env | refused
            env_file: .env                                         | PASSWORD=other-secret | true
            env_file: [{path: ./.env}]                             | PASSWORD=other-secret | true
            env_file: .env, environment: ["URL=db/${PASSWORD}"]    | PASSWORD=other-secret | true
            env_file: [staging.env, .env]                          | PASSWORD=other-secret | true
            env_file: [.env, staging.env]                          | PASSWORD=other-secret | false
            env_file: .env, environment: [PASSWORD]                | PASSWORD=other-secret | false
            env_file: .env, environment: [PASSWORD=fixed]          | PASSWORD=other-secret | false
            env_file: "${ENV_FILE:-.env}"                          | PASSWORD=other-secret ENV_FILE=staging.env | false
            init: true                                             | PASSWORD=other-secret | false
            env_file: .env                                         | PASSWORD=live-secret NAME=shop | false
            env_file: .env                                         | TAG=2 COMPOSE_PROFILES=b | false
            """)
    void aServiceDoesNotSilentlyKeepAValueOfDotEnv(String service, String staging, boolean refused) throws IOException {
        Files.writeString(directory.resolve(".env"), "PASSWORD=live-secret\nTAG=1\nNAME='shop'\nCOMPOSE_PROFILES=a\n");
        Path envFile = Files.writeString(directory.resolve("staging.env"), staging.replace(' ', '\n'));
        Path file = Files.writeString(
                directory.resolve("compose.yaml"), "services: {web: {image: 'app:${TAG:-1}', " + service + "}}");

        for (String project : List.of("--project=true", "--project=false")) {
            var run = CommandRun.withoutDaemon(
                    "validate", project, "-c", file.toString(), "--env-file", envFile.toString(), "staging");

            String output = run.out() + run.err();
            assertThat(run.code()).as(output).isEqualTo(refused ? 1 : 0);
            assertThat(output.contains("`PASSWORD` from `.env`")).as(output).isEqualTo(refused);
            assertThat(output).doesNotContain("live-secret", "other-secret");
        }
    }
}
