package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.spec.project.SharedNamespaces.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectNamespacesTest {
    private static Files files(String keys) {
        return MemoryFiles.of(Map.of("compose.yml", """
                services:
                  web: {image: nginx, %s}
                  vpn.main: {image: vpn, container_name: tunnel}
                  closed: {image: db, ipc: private}
                """.formatted(keys)));
    }

    private static ComposeLoader.Loaded load(Files files) {
        return ComposeLoader.load(List.of("compose.yml"), Environment.of(Map.of()), files, ComposeDialect.PROJECT);
    }

    @Test
    void aServiceJoinsItsOwnerAndDependsOnIt() {
        var files = files("network_mode: 'container:tunnel', pid: 'service:closed', ipc: 'service:vpn.main'");
        var loaded = load(files);
        assertThat(loaded.diagnostics().all()).isEmpty();
        var services = StackConverter.convert("shop", loaded.file().orElseThrow(), files, ComposeDialect.PROJECT)
                .stack()
                .orElseThrow()
                .services();
        var web = services.getLast();

        assertThat(SharedNamespaces.of(web))
                .isEqualTo(Map.of(Kind.NETWORK, "shop_vpn-main", Kind.PID, "shop_closed", Kind.IPC, "shop_vpn-main"));
        assertThat(web.dependencies().orElseThrow().on()).containsOnlyKeys("vpn-main", "closed");
        assertThat(services.get(1).container().access().namespaces().ipc()).contains("shareable");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "network_mode: 'service:absent'|UNDEFINED_REFERENCE",
                "pid: 'service:'|UNDEFINED_REFERENCE",
                "pid: 'service:web'|CIRCULAR_REFERENCE",
                "ipc: 'service:closed'|CONFLICTING_KEYS",
                "network_mode: 'container:outside'|FORBIDDEN_KEY",
                "network_mode: 'service:closed', ports: ['80:80']|CONFLICTING_KEYS",
                "network_mode: 'service:closed', networks: [default]|CONFLICTING_KEYS",
                "network_mode: 'service:closed', hostname: web|CONFLICTING_KEYS"
            })
    void whatTheEngineWouldRejectIsRefusedWithItsLineAndARemedy(String keys, Code code) {
        assertThat(load(files(keys)).diagnostics().errors()).singleElement().satisfies(error -> {
            assertThat(error.code()).isEqualTo(code);
            assertThat(error.span().orElseThrow().line()).isEqualTo(2);
            assertThat(error.label()).isPresent();
        });
    }
}
