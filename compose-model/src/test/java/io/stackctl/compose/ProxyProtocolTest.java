package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code x-publish} of a published port. */
class ProxyProtocolTest {
    private static final String WEB = "services: {web: {image: nginx, ports: [%s]}}";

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

    private static PortSpec port(StackSpec stack) {
        return stack.services().getFirst().ports().getFirst();
    }

    @Test
    void itReachesTheSpecAndComesBackInAnExport() {
        var stack = stack(WEB.formatted("{target: 80, published: 80, x-publish: {proxy_protocol: v2}}"));
        assertThat(port(stack).proxyProtocol()).isTrue();

        var exported = StackExport.of(stack);
        assertThat(port(stack(exported.file()))).isEqualTo(port(stack));
        assertThat(exported.warnings()).singleElement().asString().contains("`x-publish` of port 80");
        assertThat(port(stack(WEB.formatted("80:80"))).proxyProtocol()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {target: 80, x-publish: {proxy_protocol: v1}}                | `v1` is not a valid value for `proxy_protocol`
                    {target: 80, x-publish: {proxy: v2}}                         | `proxy`
                    {target: 80, mode: host, x-publish: {proxy_protocol: v2}}    | requires a TCP port in mode `ingress`
                    {target: 53, protocol: udp, x-publish: {proxy_protocol: v2}} | requires a TCP port in mode `ingress`
                    """)
    void whatCannotBeDoneIsRefused(String port, String message) {
        assertThat(load(WEB.formatted(port)).diagnostics().errors())
                .extracting(Diagnostic::message)
                .singleElement()
                .asString()
                .contains(message);
    }
}
