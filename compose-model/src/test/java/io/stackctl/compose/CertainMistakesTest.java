package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file whose result is certainly not what its author meant is refused, and the correct files that resemble it are not. */
class CertainMistakesTest {
    private static final Environment VARIABLES = Environment.of(Map.of("SET", "127.0.0.1", "EMPTY", ""));
    private static final List<ComposeDialect> READINGS = List.of(ComposeDialect.STACKCTL, ComposeDialect.PROJECT);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            environment: ['A=${UNSET:?must-be-set}']                 | REQUIRED_VARIABLE
            environment: ['A=${EMPTY:?a:-b}']                        | REQUIRED_VARIABLE
            ports: ['${UNSET}:8434:8080']                            | INVALID_PORT
            ports: ['$UNSET:8434:8080/udp']                          | INVALID_PORT
            ports: ['${EMPTY}::8080']                                | INVALID_PORT
            ports: ['[${UNSET}]:8434:8080']                          | INVALID_PORT
            ports: ['${EMPTY-127.0.0.1}:8434:8080']                  | INVALID_PORT
            ports: ['${EMPTY:-${UNSET}}:8434:8080']                  | INVALID_PORT
            ports: [{host_ip: '${UNSET}', published: 1, target: 1}]  | INVALID_PORT
            volumes: ['~/site:/site']                                | MISSING_HOME
            volumes: ['/srv:/srv:readonly']                          | INVALID_VOLUME
            volumes: ['/srv:/srv:RO']                                | INVALID_VOLUME
            x-predeploy: migrate                                     | IGNORED_EXTENSION
            x-pre_deploy: [./migrate, up]                            | IGNORED_EXTENSION
            x-shedule: '0 3 * * *'                                   | IGNORED_EXTENSION
            x-schedules: {cron: '@daily'}                            | IGNORED_EXTENSION
            x-drian: 5s                                              | IGNORED_EXTENSION
            x-leases: 30s                                            | IGNORED_EXTENSION
            x-progress-dedline: 1m                                   | IGNORED_EXTENSION
            x-dockersocket: engine                                   | IGNORED_EXTENSION
            x-park: 5s                                               | IGNORED_EXTENSION
            x-publish: {proxy_protocol: v2}                          | IGNORED_EXTENSION
            x-bind: sync                                             | IGNORED_EXTENSION
            x-owner: '1000:1000'                                     | IGNORED_EXTENSION
            x-disposable: true                                       | IGNORED_EXTENSION
            x-backups: {schedule: '@daily', command: dump}           | IGNORED_EXTENSION
            x-standby: {failover: auto}                              | IGNORED_EXTENSION
            """)
    void aMistakeIsRefusedAtItsPlaceWithARemedy(String line, Code code) {
        for (ComposeDialect dialect : READINGS) {
            assertRefused(load(web(line), dialect), code, 4);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            network_mode: service:vpn    | FORBIDDEN_KEY
            network_mode: container:vpn  | FORBIDDEN_KEY
            pid: service:vpn             | FORBIDDEN_KEY
            ipc: service:vpn             | FORBIDDEN_KEY
            user: $SET-api               | UNBRACED_OPERATOR
            user: $SET?page=1            | UNBRACED_OPERATOR
            """)
    void whatOnlyAProjectCanDoIsRefusedInAPlainStack(String line, Code code) {
        String file = web(line) + "  vpn: {image: a, container_name: vpn}\n";

        assertRefused(load(file, ComposeDialect.STACKCTL), code, 4);
        assertThat(load(file, ComposeDialect.PROJECT).errors()).isEmpty();
        assertThat(load(file, ComposeDialect.DOCKER_STACK).errors()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"post_start", "pre_stop"})
    void aHookThatWouldNotRunIsRefused(String key) {
        String file = web(key + ": [{command: flush}]");

        assertRefused(load(file, ComposeDialect.STACKCTL), Code.FORBIDDEN_KEY, 4);
        assertThat(load(file, ComposeDialect.PROJECT).errors()).isEmpty();
    }

    @Test
    void anIsolatedServiceDoesNotJoinNetworks() {
        String file = web("network_mode: none\n    networks: [default]");

        assertRefused(load(file, ComposeDialect.STACKCTL), Code.CONFLICTING_KEYS, 4);
        assertThat(load(file, ComposeDialect.DOCKER_STACK).errors()).isEmpty();
    }

    @Test
    void aConditionOnAMisspelledServiceIsRefused() {
        String others = "  migrate: {image: a}\n  migrate2: {image: a, profiles: [next]}\n";
        String awaits = "depends_on: {%s: {condition: service_completed_successfully, required: %s}}";
        for (ComposeDialect dialect : READINGS) {
            assertRefused(load(web(awaits.formatted("migrat", true)) + others, dialect), Code.UNDEFINED_REFERENCE, 4);
            for (String line : List.of(
                    awaits.formatted("migrat", false),
                    awaits.formatted("migrate2", true),
                    awaits.formatted("elsewhere", true),
                    "depends_on: [migrat]")) {
                assertThat(load(web(line) + others, dialect).errors()).as(line).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ports: ['${SET}:8434:8080', '${UNSET:-127.0.0.1}:1:1', '${UNSET:-0.0.0.0}:2:2']",
                "ports: ['${UNSET:-}:1:1', '${UNSET-}:2:2', '${UNSET:+127.0.0.1}:3:3', '${UNSET:+${UNSET}:}4:4']",
                "ports: [':1:${UNSET:-1}', '${UNSET}:80', {host_ip: '${UNSET:-}', published: 2, target: 2}]",
                "volumes: ['/a:/a:ro,readonly', '/b:/b:z', '/c:/c:cached']",
                "network_mode: bridge",
                "user: $UNSET:-nobody",
                "x-scheduler: {type: airflow, pool: batch}",
                "x-schedule-note: '0 3 * * *'",
                "x-owners: [alice, bob]",
                "x-owner: 'team:payments'",
                "x-published: true",
                "x-backups: {tool: borg, schedule: daily}",
                "x-backups: &shared {schedule: '@daily'}",
                "x-predeploy: {script: check.sh}",
                "init: true\nx-backup: {schedule: '@daily'}",
                "init: true\nx-pre-deploy: &migrate ./migrate",
                "init: true\n---",
            })
    void aCorrectFileThatResemblesAMistakeLoads(String line) {
        for (ComposeDialect dialect : READINGS) {
            assertThat(load(web(line), dialect).errors()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ${SET:?must-be-set} | 127.0.0.1
            ${UNSET-a:-b}       | a:-b
            5$ or ${SET}        | 5$ or 127.0.0.1
            """)
    void aValueWithOnlyOneMeaningGetsIt(String written, String meant) {
        var files = MemoryFiles.of(Map.of("compose.yaml", web("user: '" + written + "'")));

        var loaded = ComposeLoader.load(List.of("compose.yaml"), VARIABLES, files, ComposeDialect.STACKCTL);

        assertThat(loaded.diagnostics().all()).isEmpty();
        assertThat(ValueReader.of(loaded.file().orElseThrow().tree())
                        .section("services")
                        .section("web")
                        .text("user"))
                .contains(meant);
    }

    @Test
    void aSecondDocumentIsRefused() {
        for (ComposeDialect dialect : READINGS) {
            assertRefused(load(web("init: true") + "---\n" + web("tty: true"), dialect), Code.EXTRA_DOCUMENT, 5);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "user: ${UNSET:?must-be-set}",
                "ports: ['${UNSET}:8434:8080']",
                "volumes: ['~/site:/site:readonly']",
                "init: true\n---\nservices: {}"
            })
    void dockersRulesOnlyWarn(String line) {
        Diagnostics found = load(web(line), ComposeDialect.DOCKER_STACK);

        assertThat(found.errors()).isEmpty();
        assertThat(found.warnings()).isNotEmpty();
    }

    private static void assertRefused(Diagnostics found, Code code, int line) {
        assertThat(found.errors()).extracting(Diagnostic::code).containsExactly(code);
        Diagnostic error = found.errors().getFirst();
        assertThat(error.span().orElseThrow().line()).isEqualTo(line);
        assertThat(error.label().isPresent() || !error.help().isEmpty()).isTrue();
    }

    private static String web(String line) {
        return "services:\n  web:\n    image: a\n    " + line + "\n";
    }

    private static Diagnostics load(String file, ComposeDialect dialect) {
        return ComposeLoader.load(
                        List.of("compose.yaml"), VARIABLES, MemoryFiles.of(Map.of("compose.yaml", file)), dialect)
                .diagnostics();
    }
}
