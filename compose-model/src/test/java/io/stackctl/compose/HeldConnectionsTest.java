package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.StackSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code x-park} of a published port. */
class HeldConnectionsTest {
    private static String file(String port) {
        return "services:\n  web:\n    image: nginx\n    ports:\n      - " + port + "\n";
    }

    private static ComposeLoader.Loaded load(String text) {
        return ComposeLoader.load(
                List.of("compose.yaml"),
                Environment.of(Map.of()),
                MemoryFiles.of(Map.of("compose.yaml", text)),
                ComposeDialect.STACKCTL);
    }

    private static StackSpec stack(String text) {
        return StackConverter.convert(
                        "demo", load(text).file().orElseThrow(), MemoryFiles.of(Map.of()), ComposeDialect.STACKCTL)
                .stack()
                .orElseThrow();
    }

    private static List<Optional<Duration>> times(StackSpec stack) {
        return stack.services().getFirst().ports().stream()
                .map(PortSpec::parkTimeout)
                .toList();
    }

    @Test
    void theTimeReachesTheSpecAndComesBackInAnExport() {
        var stack = stack(file("{target: 80, published: 8000, x-park: 90s}"));
        assertThat(times(stack)).containsExactly(Optional.of(Duration.ofSeconds(90)));

        var exported = StackExport.of(stack);
        assertThat(times(stack(exported.file()))).isEqualTo(times(stack));
        assertThat(exported.warnings()).hasSize(1).first().asString().contains("`x-park` of port 80");
    }

    @Test
    void withoutItThePortSendsNothing() {
        assertThat(times(stack(file("8000:80")))).containsExactly(Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {target: 80, published: 80, x-park: 11m}               | between 0s and 10m0s
                    {target: 80, published: 80, x-park: -1s}               | between 0s and 10m0s
                    {target: 80, published: 80, x-park: soon}              | duration
                    {target: 80, published: 80, x-park: 5s, mode: host}    | requires a TCP port in mode `ingress`
                    {target: 53, published: 53, x-park: 5s, protocol: udp} | requires a TCP port in mode `ingress`
                    """)
    void whatCannotBeDoneIsRefused(String port, String message) {
        assertThat(load(file(port)).diagnostics().all())
                .extracting(Diagnostic::message)
                .singleElement()
                .asString()
                .contains(message);
    }
}
