package io.stackctl.node.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Compares an engine's existing volumes with those that a service specifies. */
class ExistingVolumesTest {
    private static final String MADE =
            "{\"Name\": \"demo_data\", \"Driver\": \"local\", \"Options\": {\"type\": \"nfs\", \"o\": \"addr=10.0.0.1\"}}";

    @Test
    void aVolumeThatWasCreatedWithOtherOptionsIsNamedWithoutTheValuesOfItsOptions() throws Exception {
        assertThat(warnings(volume(Map.of("type", "nfs", "o", "addr=10.0.0.2,password=hush"), true)))
                .containsExactly(
                        "volume demo_data already exists with different options than the service specifies (o); Docker uses the existing volume unchanged");
        assertThat(warnings(volume(Map.of("type", "nfs", "o", "addr=10.0.0.1"), true)))
                .isEmpty();
    }

    @Test
    void ofAnExternalVolumeOnlyTheNameIsSpecified() throws Exception {
        assertThat(warnings(volume(Map.of(), false))).isEmpty();
        assertThat(warnings(volume(Map.of(), true))).hasSize(1);
    }

    private static MountSpec volume(Map<String, String> options, boolean own) {
        SortedMap<String, String> labels =
                Immutable.sorted(own ? Map.of("com.docker.stack.namespace", "demo") : Map.of());
        var driver = options.isEmpty()
                ? Optional.<MountSpec.Driver>empty()
                : Optional.of(new MountSpec.Driver("", Immutable.sorted(options)));
        return new MountSpec.Volume(Optional.of("demo_data"), "/data", false, false, Optional.empty(), labels, driver);
    }

    private static List<String> warnings(MountSpec mount) throws Exception {
        var engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", exchange -> {
            var target = exchange.getRequestURI().getPath();
            boolean version = target.equals("/version");
            var response = version ? "{\"ApiVersion\": \"1.44\", \"MinAPIVersion\": \"1.24\"}" : MADE;
            exchange.sendResponseHeaders(version || target.endsWith("/volumes/demo_data") ? 200 : 404, 0);
            try (var body = exchange.getResponseBody()) {
                body.write(response.getBytes(StandardCharsets.UTF_8));
            }
        });
        engine.start();
        var address = URI.create("tcp://127.0.0.1:" + engine.getAddress().getPort());
        try (var http = new EngineHttp(address)) {
            return ExistingVolumes.warnings(http, List.of(mount));
        } finally {
            engine.stop(0);
        }
    }
}
