package io.stackctl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code crashes} are the output of the real runtimes, in which only directories were renamed. */
class LogExcerptTest {
    private static List<String> crash(String name) throws IOException {
        try (var file = Objects.requireNonNull(LogExcerptTest.class.getResourceAsStream("/crashes/" + name + ".txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            go-deadlock             | all goroutines are asleep
            go-goroutines           | open /app/config.yaml: no such file
            go-log-fatal            | open /app/tls.key: no such file
            go-nil                  | nil pointer dereference
            go-overflow             | stack overflow
            go-repanic              | assignment to entry in nil map
            java-chained            | NoSuchFileException: /app/app.properties
            java-chained            | cannot read the settings
            java-initializer        | For input string: "80a"
            java-logged             | Invalid UUID string: tenant
            java-memory             | Java heap space
            java-null               | NullPointerException
            java-overflow           | StackOverflowError
            java-suppressed         | unknown profile: prod
            node-assertion          | Expected values to be strictly deep-equal
            node-cause              | Error: cannot load the configuration
            node-cause              | ENOENT: no such file or directory
            node-missing-module     | Cannot find module './routes/orders'
            node-port-in-use        | address already in use
            node-rejection          | Invalid URL
            node-syntax             | SyntaxError: Unexpected token
            node-thrown-string      | SESSION_KEY must be set
            node-type-error         | Cannot read properties of undefined
            postgres-checkpoint     | could not locate a valid checkpoint record
            postgres-hba            | could not load pg_hba.conf
            postgres-initdb         | exists but is not empty
            postgres-library        | could not access file "timescaledb"
            postgres-permissions    | has invalid permissions
            postgres-recovery       | must specify restore_command
            postgres-setting        | unrecognized configuration parameter
            postgres-version        | initialized by PostgreSQL version 13
            python-chained          | RuntimeError: settings.json is not valid
            python-chained          | JSONDecodeError: Expecting property name
            python-exit-after-error | No module named 'flask_orders'
            python-exit-message     | SECRET_KEY must be set
            python-group            | ValueError: queue name is empty
            python-key              | KeyError: 'DATABASE_URL'
            python-multiline        | 2 validation errors for Settings
            python-recursion        | maximum recursion depth exceeded
            ruby-cause              | the database is not configured
            ruby-cause              | No such file or directory
            ruby-custom             | Migrations are pending
            ruby-key                | key not found: "SECRET_KEY_BASE"
            ruby-missing-gem        | cannot load such file -- orders_client
            ruby-no-method          | undefined method
            ruby-stack              | stack level too deep
            ruby-syntax             | syntax error
            """)
    void theExcerptOfARealCrashContainsItsError(String name, String error) throws IOException {
        for (int limit : List.of(3, 8, 10)) {
            assertThat(LogExcerpt.of(crash(name), limit))
                    .as(name)
                    .hasSizeLessThanOrEqualTo(limit)
                    .anyMatch(line -> line.contains(error));
        }
    }

    @Test
    void anEarlierErrorThatTheProgramHandledIsNotQuoted() throws IOException {
        assertThat(LogExcerpt.of(crash("node-type-error"), 10)).noneMatch(line -> line.contains("the cache is cold"));
    }

    @Test
    void anErrorLongBeforeTheEndIsNotPresentedAsTheCause() {
        var log = new ArrayList<>(List.of("ERROR the cache is cold"));
        log.addAll(Collections.nCopies(30, "GET /"));
        assertThat(LogExcerpt.of(log, 3)).containsExactly("GET /", "GET /", "GET /");
    }

    @Test
    void outputThatNamesNoErrorIsQuotedFromItsEnd() {
        assertThat(LogExcerpt.of(List.of("error reporting is on", "one", "two", "", "three"), 3))
                .containsExactly("one", "two", "three");
        assertThat(LogExcerpt.of(List.of(), 3)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u001b[31mERROR\u001b[0m no database",
                "level=fatal msg=\"no database\"",
                "{\"level\":\"error\",\"msg\":\"no database\"}",
                "[emerg] no database"
            })
    void aSeverityMarksAnErrorAndOmittedLinesAreMarked(String error) {
        List<String> excerpt = LogExcerpt.of(List.of("starting", error, "one", "two", "three"), 3);
        assertThat(excerpt).hasSize(3).endsWith("one", "[...] three");
        assertThat(excerpt.getFirst()).contains("no database").doesNotContain("\u001b");
    }
}
