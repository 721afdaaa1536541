package io.stackctl.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.convert.StackConverter;
import io.stackctl.spec.project.Colocation;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HostSharingTest {
    /** Each service as {@code name: keys}. */
    private static HostSharing of(String... services) {
        var text = new StringBuilder("volumes: {data: {}, logs: {}}\nservices:\n");
        for (var service : services) {
            text.append("  ")
                    .append(service.replaceFirst(": ", ": {image: app, "))
                    .append("}\n");
        }
        var files = new LocalFiles(new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8)));
        var loaded = ComposeLoader.load(List.of("-"), Environment.of(Map.of()), files, ComposeDialect.PROJECT);
        assertThat(loaded.diagnostics().errors()).isEmpty();
        return HostSharing.of(StackConverter.convert("shop", loaded.file().orElseThrow(), files, ComposeDialect.PROJECT)
                .stack()
                .orElseThrow());
    }

    private static Map<String, String> labels(HostSharing sharing) {
        return sharing.withColocationLabels().services().stream()
                .filter(service -> service.labels().containsKey(Colocation.LABEL))
                .collect(Collectors.toMap(
                        service -> service.name(), service -> service.labels().get(Colocation.LABEL)));
    }

    @Test
    void aHostNetworkClientIsGroupedWithWhatItReachesOnlyOnItsHost() {
        var sharing = of(
                "proxy: network_mode: host",
                "tunnel: network_mode: host",
                "app: ports: ['127.0.0.1:8001:80']",
                "six: ports: ['[::1]:8002:80']",
                "caller: extra_hosts: ['host.docker.internal:host-gateway']",
                "public: ports: ['8003:80']");

        assertThat(sharing.notes())
                .containsExactly(
                        "Same node: proxy with tunnel (all use the host network)",
                        "Same node: proxy with app, six (the host network reaches their loopback ports only there)",
                        "Same node: proxy with caller (they reach the host network through host-gateway)");
        assertThat(labels(sharing))
                .containsEntry("shop_proxy", "app,caller,six,tunnel")
                .containsEntry("shop_app", "proxy")
                .doesNotContainKey("shop_public");
    }

    @Test
    void theDockerSocketIsGroupedWithLabeledContainersOnly() {
        var sharing = of(
                "traefik: volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']",
                "app: labels: {traefik.enable: 'true'}",
                "blog: environment: {VIRTUAL_HOST: blog.test}",
                "db: labels: {traefik.enable: 'false', org.opencontainers.image.title: db}",
                "swarm: deploy: {labels: {traefik.enable: 'true'}}");

        assertThat(labels(sharing)).containsOnlyKeys("shop_traefik", "shop_app", "shop_blog");
    }

    @Test
    void aHostPathGroupsItsWriterWithEveryUserAndWithTheirVolumes() {
        var sharing = of(
                "php: volumes: ['/run/php:/run/php', '/etc/localtime:/etc/localtime']",
                "web: volumes: ['/run/php/fpm.sock:/fpm.sock:ro', 'logs:/logs']",
                "shipper: volumes: ['logs:/logs:ro']",
                "near: volumes: ['/run/php8:/run/php', '/etc/localtime:/etc/localtime', 'data:/data']",
                "one: volumes: ['/mnt/media:/media:ro', '/:/host:ro', 'data:/data']",
                "two: volumes: ['/mnt/media:/media:ro']");

        assertThat(sharing.notes())
                .containsExactly(
                        "Same node: php with web (host path /run/php)",
                        "Same node: web with shipper (volume shop_logs)");
    }

    @Test
    void withoutAClientOnTheHostNothingIsGrouped() {
        assertThat(labels(of(
                        "app: ports: ['127.0.0.1:8001:80'], labels: {a: b}",
                        "db: ports: ['127.0.0.1:8002:80']",
                        "agent: network_mode: host, deploy: {mode: global}")))
                .isEmpty();
    }

    @Test
    void theLabelReplacesDetection() {
        var sharing = of(
                "proxy: network_mode: host",
                "db: ports: ['127.0.0.1:8001:80'], deploy: {labels: {io.stackctl.colocate: ''}}",
                "app: deploy: {labels: {io.stackctl.colocate: cache}}",
                "cache: init: true");

        assertThat(labels(sharing)).isEqualTo(Map.of("shop_db", "", "shop_app", "cache", "shop_cache", "app"));
    }
}
