package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.convert.StackExport;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code enable_ipv6} of a network, and the IPv6 subnets below {@code ipam}. */
class Ipv6NetworkTest {
    private static String file(String network) {
        return "services:\n  web:\n    image: nginx\nnetworks:\n  default: " + network + "\n";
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

    private static NetworkSpec network(String text) {
        return stack(text).networks().getFirst();
    }

    @Test
    void theClusterChoosesTheSubnetUnlessTheFileDoes() {
        assertThat(load(file("{enable_ipv6: true}")).diagnostics().all()).isEmpty();
        assertThat(network(file("{enable_ipv6: true}")).ipv6()).contains(NetworkSpec.Ipv6Pool.ANY);
        assertThat(network(file("{enable_ipv6: false}")).ipv6()).isEmpty();
        assertThat(network(file("{}")).ipv6()).isEmpty();
    }

    @Test
    void aFileMayGiveASubnetOfEachKindAndAnExportHasBoth() {
        var text = file("{enable_ipv6: true, ipam: {config: [{subnet: \"fd00:1:2:3::/64\"}, {subnet: 10.9.0.0/24}]}}");
        assertThat(load(text).diagnostics().all()).isEmpty();
        var spec = network(text);
        assertThat(spec.ipv6()).contains(new NetworkSpec.Ipv6Pool(Ipv6Subnet.parse("fd00:1:2:3::/64")));
        assertThat(spec.pools()).extracting(pool -> pool.subnet().toString()).isEqualTo(List.of("10.9.0.0/24"));
        assertThat(network(StackExport.of(stack(text)).file())).isEqualTo(spec);
        assertThat(Optional.of(StackExport.of(stack(text)).file()))
                .get()
                .asString()
                .contains("enable_ipv6: true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {ipam: {config: [{subnet: "fd00:1::/64"}]}}                      | network `default` does not have IPv6 enabled
                    {enable_ipv6: true, ipam: {config: [{subnet: "fd00:1::/112"}]}}  | `fd00:1::/112` is too small
                    {enable_ipv6: true, ipam: {config: [{subnet: "fd00:1::g/64"}]}}  | `fd00:1::g/64` is not a valid IPv6 subnet
                    {enable_ipv6: true, ipam: {config: [{subnet: "fd00:1::/64", gateway: "fd00:1::1"}]}} | `fd00:1::1` has no effect
                    {enable_ipv6: true, ipam: {config: [{subnet: "fd00:1::/64"}, {subnet: "fd00:2::/64"}]}} | a second subnet has no effect
                    """)
    void whatCannotBeIsReportedWhereItStands(String network, String message) {
        assertThat(load(file(network)).diagnostics().all())
                .extracting(Diagnostic::message)
                .singleElement()
                .asString()
                .contains(message);
    }
}
