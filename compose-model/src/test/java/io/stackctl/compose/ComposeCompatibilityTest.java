package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files written for docker compose: they are accepted, mean the same, or get a message that says why not. */
class ComposeCompatibilityTest {
    private static final String AWAITED =
            "depends_on: {job: {condition: service_completed_successfully}}\n  job:\n    image: a\n    ";

    private final Map<String, String> files = new HashMap<>();
    private Map<String, String> shell = Map.of();

    private record Result(Optional<StackSpec> stack, Diagnostics diagnostics) {
        ServiceSpec first() {
            return stack.orElseThrow(() -> new AssertionError(diagnostics))
                    .services()
                    .getFirst();
        }

        List<String> environment() {
            return first().container().command().environment();
        }

        List<Code> warnings() {
            return diagnostics.warnings().stream().map(Diagnostic::code).toList();
        }
    }

    private static String web(String lines) {
        return "services:\n  web:\n    image: a\n    " + lines + "\n";
    }

    private Result read(String yaml) {
        return read(yaml, ComposeDialect.STACKCTL);
    }

    private Result read(String yaml, ComposeDialect dialect) {
        files.put("compose.yaml", yaml);
        var names = List.of("compose.yaml");
        var disk = MemoryFiles.of(files);
        var variables = EnvironmentFiles.read(names, List.of(), Environment.of(shell), disk);
        assertThat(variables.diagnostics().errors()).isEmpty();
        var loaded = ComposeLoader.load(names, variables.environment(), disk, dialect);
        return loaded.file()
                .map(file -> StackConverter.convert("demo", file, disk, dialect))
                .map(converted ->
                        new Result(converted.stack(), loaded.diagnostics().and(converted.diagnostics())))
                .orElse(new Result(Optional.empty(), loaded.diagnostics()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: [TOKEN=]",
                "environment: {TOKEN: ''}",
                "env_file: app.env",
                "env_file: [{path: app.env}]"
            })
    void anEmptyValueIsNotFilledFromDotEnv(String lines) {
        files.putAll(Map.of(".env", "TOKEN=secret\n", "app.env", "TOKEN=\n"));

        assertThat(read(web(lines)).environment()).containsExactly("TOKEN=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: [TOKEN=]",
                "environment: {TOKEN: ''}",
                "environment: {TOKEN: '${OTHER:-}'}",
                "env_file: app.env"
            })
    void onlyDockerStackFillsAnEmptyValueFromTheShell(String lines) {
        files.put("app.env", "TOKEN=\n");
        shell = Map.of("TOKEN", "secret");

        var result = read(web(lines));

        assertThat(result.environment()).containsExactly("TOKEN=");
        assertThat(result.warnings()).containsExactly(Code.EMPTY_VALUE_FILLED);
        assertThat(read(web(lines), ComposeDialect.PROJECT).environment()).containsExactly("TOKEN=");
        assertThat(read(web(lines), ComposeDialect.DOCKER_STACK).environment()).containsExactly("TOKEN=secret");
    }

    @Test
    void aBareNameIsFilledFromDotEnvOrTheShell() {
        files.put(".env", "A=file\n");
        shell = Map.of("B", "shell");

        assertThat(read(web("environment: [A, B]")).environment()).containsExactly("A=file", "B=shell");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            init: true                                  | ON_FAILURE | false
            restart: "no"                               | NONE       | false
            restart: on-failure:3                       | ON_FAILURE | false
            deploy: {restart_policy: {delay: 1s}}       | ON_FAILURE | false
            deploy: {restart_policy: {condition: none}} | NONE       | false
            restart: unless-stopped                     | ANY        | true
            deploy: {restart_policy: {condition: any}}  | ANY        | true
            """)
    void anAwaitedServiceIsNotRestartedAfterSuccessUnlessItSpecifiesIt(
            String lines, Restart.Condition condition, boolean warned) {
        var result = read(web(AWAITED + lines));

        assertThat(result.first().restart().condition()).isEqualTo(condition);
        assertThat(result.warnings()).isEqualTo(warned ? List.of(Code.AWAITED_SERVICE_RESTARTS) : List.of());
        assertThat(read(StackExport.of(result.stack().orElseThrow()).file())
                        .first()
                        .restart())
                .isEqualTo(result.first().restart());
    }

    @Test
    void eachLineOfAnEnvFileThatComposeReadsDifferentlyIsReportedWithoutItsValue() {
        files.put(
                "app.env",
                "SAME=hunter#1\nA=hunter # two\nB=hunter \nC=hunter$X\nD='hunter' # four\nE:hunter\nF=hunter$\nG=\"hunter\"\n");

        var result = read(web("env_file: app.env"));

        assertThat(result.environment()).contains("A=hunter # two", "B=hunter ", "C=hunter$X");
        assertThat(result.diagnostics().warnings())
                .extracting(warning -> warning.message().replaceFirst(".*app.env:", ""))
                .containsExactlyInAnyOrder(
                        "2: docker compose reads a different value for `A`: it ends the value at ` #`",
                        "3: docker compose reads a different value for `B`: it removes the spaces around the value",
                        "4: docker compose reads a different value for `C`: it expands `$`",
                        "5: docker compose reads a different value for `D`: it removes the quotes",
                        "6: docker compose reads a different value for `E`: it ends the name at `:`",
                        "8: the quotes become part of the value of `G`");
        assertThat(read(web("env_file: app.env"), ComposeDialect.DOCKER_STACK).warnings())
                .isEmpty();
        assertThat(read(web("env_file: [{path: app.env, format: raw}]")).warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A = hunter", "export A=hunter", "A: hunter"})
    void anEnvFileThatOnlyComposeReadsNamesTheLongForm(String line) {
        files.put("app.env", line + "\n");

        assertThat(read(web("env_file: app.env")).diagnostics().errors())
                .singleElement()
                .satisfies(error -> {
                    assertThat(error.label().orElseThrow()).contains("- path: app.env");
                    assertThat(error.message()).contains("app.env:1").doesNotContain("hunter");
                });
        assertThat(read(web("env_file: [{path: app.env}]")).environment()).containsExactly("A=hunter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^[a-z]+$     | ^[a-z]+$
            $            | $
            $1 $(id) $$$ | $1 $(id) $$
            $X costs 5$  | x costs 5$
            ${Y:-5$}     | 5$
            """)
    void aDollarThatStartsNoVariableIsKept(String written, String value) {
        files.put(".env", "X=x\nB=" + written + "\n");

        assertThat(read(web("environment: {A: '" + written + "', B: }")).environment())
                .containsExactly("A=" + value, "B=" + value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${", "${} $", "${1}", "${A"})
    void brokenBracesAreStillAnError(String written) {
        assertThat(read(web("hostname: '" + written + "'")).diagnostics().errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.INVALID_VARIABLE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "init: @true",
                "scale: @3",
                "pids_limit: @7",
                "attach: @false",
                "deploy:\n      resources:\n        limits:\n          pids: @7",
                "volumes:\n      - type: bind\n        source: /a\n        target: /a\n        bind:\n          create_host_path: @true",
                "env_file:\n      - path: absent.env\n        required: @false",
                "depends_on:\n      absent:\n        required: @false",
                "networks:\n      default:\n        priority: @2",
                "init: true\nnetworks:\n  default:\n    enable_ipv6: @true"
            })
    void aVariableMeansTheSameAsItsValueInAnyTypedField(String lines) {
        var literal = read(web(lines.replace("@", "")));
        var variable = read(web(lines.replaceAll("@(\\w+)", "\\${V:-$1}")));

        assertThat(variable.stack())
                .as("%s", variable.diagnostics())
                .isPresent()
                .isEqualTo(literal.stack());
    }

    @ParameterizedTest
    @ValueSource(strings = {"version: '2'\n", "version: '2.4'\n"})
    void versionTwoIsAcceptedExceptByDockerStack(String version) {
        assertThat(read(version + web("mem_limit: 64m"))
                        .first()
                        .resources()
                        .limit()
                        .memoryBytes())
                .isEqualTo(64 << 20);
        assertThat(read(version + web("init: true"), ComposeDialect.DOCKER_STACK)
                        .stack())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"always, ANY", "unless-stopped, ANY", "no, NONE"})
    void composeRestartConditionsAreAccepted(String word, Restart.Condition condition) {
        assertThat(read(web("deploy: {restart_policy: {condition: " + word + "}}"))
                        .first()
                        .restart()
                        .condition())
                .isEqualTo(condition);
    }

    @Test
    void aNetworkNameMayContainDots() {
        assertThat(read(web("networks: [back.end]\nnetworks: {back.end: }"))
                        .first()
                        .networks()
                        .getFirst()
                        .network())
                .isEqualTo("demo_back.end");
        assertThat(read(web("networks: [back.]\nnetworks: {back.: }")).stack()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services:\n  web:\n    image:~a\n",
                "services:\n  web:\n    image:~a\n    init: true\n",
                "services:\n  web:\n    init: true\n    image:~a\n\n    tty: true\n",
                "services:~\n  web:\n    image: a\n",
                "services:\n  web:\n    image~: a\n",
                "services:\n  web:\n    image: ~a\n",
                "services:\n~~web:\n~~~~image: a\n",
                "services:\n  web:\n    image: a\n    ports:\n      -~80\n"
            })
    void aNoBreakSpaceIsNamed(String yaml) {
        assertThat(read(yaml.replace('~', '\u00a0')).diagnostics().errors())
                .anySatisfy(error -> assertThat(error.message()).contains("no-break space"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"```yaml\n%s```\n", "Here is the file:\n\n```\n%s```\n", "%s```\n", "~~~\n%s~~~\n"})
    void aMarkdownFenceIsNamed(String around) {
        assertThat(read(around.replace("%s", web("init: true"))).diagnostics().errors())
                .singleElement()
                .satisfies(error -> assertThat(error.message()).contains("Markdown code fence"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy: {replicas: 50001}",
                "scale: 2000000000",
                "deploy: {mode: replicated-job, replicas: 99999999999}",
                "ports: ['1-65535:1-65535']",
                "ports: ['1-65535', '1-65535/udp', '1-65535/sctp']"
            })
    void aCountAboveItsLimitIsReportedAtItsLine(String lines) {
        assertThat(read(web(lines)).diagnostics().errors()).singleElement().satisfies(error -> {
            assertThat(error.code()).isEqualTo(Code.LIMIT_EXCEEDED);
            assertThat(error.span().orElseThrow().line()).isEqualTo(4);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            init: true                                 | NONE
            deploy: {mode: global}                     | NONE
            deploy: {mode: replicated-job}             | NONE
            deploy: {restart_policy: {condition: any}} | ANY
            """)
    void onlyDockerStackIgnoresThatAServiceRefusesRestarts(String lines, Restart.Condition condition) {
        String file = web("restart: 'no'\n    " + lines);

        var result = read(file);

        assertThat(result.first().restart().condition()).isEqualTo(condition);
        assertThat(result.warnings()).isEmpty();
        assertThat(read(file, ComposeDialect.DOCKER_STACK).first().restart().condition())
                .isEqualTo(Restart.Condition.ANY);
    }

    @Test
    void aScheduledJobThatRefusesRestartsIsNotRestarted() {
        var result = read(web("x-schedule: '@daily'\n    restart: 'no'\n    deploy: {mode: replicated-job}"));

        assertThat(result.first().restart().condition()).isEqualTo(Restart.Condition.NONE);
        assertThat(result.warnings()).isEmpty();
    }
}
