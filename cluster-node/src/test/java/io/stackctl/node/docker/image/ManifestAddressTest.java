package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestAddressTest {
    private static final String PRIVATE = "registry.example:5000/team/app:1";

    @TempDir
    private Path settings = Path.of("");

    private Optional<ManifestAddress> address(String image, String info) {
        return ManifestAddress.of(image, EngineHttp.JSON.readTree(info), settings);
    }

    @ParameterizedTest
    @CsvSource({
        "postgres, https://registry-1.docker.io/v2/library/postgres/manifests/latest",
        "index.docker.io/team/app:1, https://registry-1.docker.io/v2/team/app/manifests/1",
        "registry.example:5000/app:1, https://registry.example:5000/v2/app/manifests/1",
        "127.0.0.1.example/app:1, https://127.0.0.1.example/v2/app/manifests/1",
        "localhost:5000/app:1, http://localhost:5000/v2/app/manifests/1"
    })
    void aNameLeadsToItsRegistry(String image, URI url) {
        assertThat(address(image, "{}").map(ManifestAddress::url)).contains(url);
    }

    @Test
    void aMirrorLeavesOnlyDockerHubToTheEngine() {
        var info = "{\"RegistryConfig\": {\"Mirrors\": [\"https://mirror.example/\"]}}";
        assertThat(address("postgres:17", info)).isEmpty();
        assertThat(address(PRIVATE, info)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"HttpsProxy\": \"http://proxy.example\"}", "{\"SecurityOptions\": [\"name=rootless\"]}"})
    void anEngineWithItsOwnRouteIsNotBypassed(String info) {
        assertThat(address(PRIVATE, info)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"registry.example:5000", "registry.example_5000_", "_default"})
    void aRegistryWithCertificatesOrHostSettingsIsLeftToTheEngine(String directory) throws IOException {
        Files.createDirectory(settings.resolve(directory));
        assertThat(address(PRIVATE, "{}")).isEmpty();
    }

    @Test
    void credentialsNeverLeaveTheHostWithoutTls() {
        var remote = address(PRIVATE, "{}").orElseThrow();
        assertThat(remote.allowsTokenServer(URI.create("https://auth.example/token")))
                .isTrue();
        assertThat(remote.allowsTokenServer(URI.create("http://auth.example/token")))
                .isFalse();
        assertThat(remote.allowsTokenServer(URI.create("http://localhost/token")))
                .isFalse();
        var local = address("localhost:5000/app", "{}").orElseThrow();
        assertThat(local.allowsTokenServer(URI.create("http://auth.example/token")))
                .isFalse();
    }
}
