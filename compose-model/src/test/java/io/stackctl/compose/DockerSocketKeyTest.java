package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.DockerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DockerSocketKeyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tty: true                                                             | CLUSTER
            x-docker-socket: engine                                               | ENGINE
            x-docker-socket: cluster                                              | CLUSTER
            labels: [io.stackctl.docker-socket=engine]                            | ENGINE
            labels: [io.stackctl.docker-socket=engine], x-docker-socket: cluster  | CLUSTER
            """)
    void theKeyOrTheLabelSelectsTheSocket(String keys, DockerSocket expected) {
        var stack = StackConverter.convert(
                        "demo", load(keys).file().orElseThrow(), MemoryFiles.of(Map.of()), ComposeDialect.STACKCTL)
                .stack()
                .orElseThrow();

        assertThat(DockerSocket.of(stack.services().getFirst().container())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "true", "[engine]", "{a: b}", "null"})
    void anyOtherValueIsAnError(String value) {
        assertThat(load("x-docker-socket: " + value).diagnostics().all())
                .extracting(Diagnostic::message)
                .containsExactly("`x-docker-socket` must be `cluster` or `engine`");
    }

    private static ComposeLoader.Loaded load(String keys) {
        var files = MemoryFiles.of(Map.of("compose.yaml", "services: {web: {image: web, " + keys + "}}"));
        return ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);
    }
}
