package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A keyword with capital letters is either rejected, or checked like its lowercase form. */
class KeywordCaseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    deploy: {mode: Global}                                                 | `Global` is not a valid value for `mode`
                    deploy: {mode: Replicated-Job}                                         | `Replicated-Job` is not a valid value for `mode`
                    deploy: {mode: GLOBAL-JOB}                                             | `GLOBAL-JOB` is not a valid value for `mode`
                    deploy: {endpoint_mode: DNSRR}, ports: [{target: 80, mode: Ingress}]   | cannot publish a port in ingress mode
                    ports: ['8080:80', {target: 81, published: 8080, protocol: TCP}]       | port 8080/tcp is published twice
                    """)
    void capitalsDoNotBypassACheck(String keys, String message) {
        assertThat(errors(keys)).singleElement().asString().contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy: {mode: Replicated, replicas: 2}",
                "deploy: {mode: Replicated}, x-lease: 30s",
                "deploy: {endpoint_mode: DNSRR}, ports: [{target: 80, mode: Host, protocol: UDP}]"
            })
    void capitalsAreAcceptedWhereTheServiceIsDeployedAsWritten(String keys) {
        assertThat(errors(keys)).isEmpty();
    }

    private static List<String> errors(String keys) {
        var files = MemoryFiles.of(Map.of("compose.yaml", "services: {web: {image: nginx, " + keys + "}}"));
        return ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL)
                .diagnostics()
                .errors()
                .stream()
                .map(Diagnostic::message)
                .toList();
    }
}
