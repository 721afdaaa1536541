package io.stackctl.node.docker.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.text.ImageName;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerNamesTest {
    @ParameterizedTest
    @CsvSource({
        "redis, redis, latest",
        "redis:7, redis, 7",
        "example.org:5000/team/app, example.org:5000/team/app, latest",
        "example.org:5000/team/app:1.2, example.org:5000/team/app, 1.2",
        "redis:7@sha256:ab, redis, sha256:ab",
        "redis@sha256:ab, redis, sha256:ab",
    })
    void anImageIsFetchedByRepositoryAndItsMostSpecificVersion(String reference, String repository, String version) {
        assertThat(ImageName.parse(reference))
                .extracting(ImageName::repository, ImageName::version)
                .containsExactly(repository, version);
    }

    @Test
    void theNameOfABridgeFitsTheKernelAndFollowsFromTheNetwork() {
        var name = Bridge.name(new NetworkId("k2v9x0q8w7e6r5t4y3u2i1o0p"));

        assertThat(name)
                .hasSize(15)
                .startsWith("br-")
                .isEqualTo(Bridge.name(new NetworkId("k2v9x0q8w7e6r5t4y3u2i1o0p")));
        assertThat(name).isNotEqualTo(Bridge.name(new NetworkId("k2v9x0q8w7e6r5t4y3u2i1o0q")));
    }

    @Test
    void theMacAddressFollowsFromTheAddress() {
        var endpoint = new ContainerDefinition.Endpoint(
                "n", Ipv4Address.parse("10.0.255.7").orElseThrow(), Immutable.emptyMap());

        assertThat(endpoint.mac()).isEqualTo("02:42:0a:00:ff:07");
    }

    @Test
    void versionsOfTheApiCompareByNumber() throws RuntimeFailure {
        assertThat(ApiVersion.parse("1.9")).isLessThan(ApiVersion.parse("1.41"));
        assertThat(ApiVersion.PREFERRED.min(ApiVersion.parse("1.41"))).hasToString("1.41");
        assertThatThrownBy(() -> ApiVersion.parse("soon")).isInstanceOf(RuntimeFailure.class);
    }

    @Test
    void aPathKeepsTheSlashesOfAnImageAndEscapesTheRest() {
        var call = EngineCall.get("images", "team/app:1 x", "json").with("filters", "{\"a\":[\"b=c\"]}");

        assertThat(call.target(ApiVersion.OLDEST))
                .isEqualTo("/v1.41/images/team/app%3A1%20x/json?filters=%7B%22a%22%3A%5B%22b%3Dc%22%5D%7D");
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-21T10:00:00.000000001Z hello, 1795255200000000001, hello",
        "2026-11-21T10:00:00Z , 1795255200000000000, ''",
        "no time here, 0, no time here",
    })
    void aLineOfALogBeginsWithItsTime(String line, long nanos, String text) {
        var lines = new LogLines(100);
        lines.add(EngineLogChunk.parse((line + "\n").getBytes(StandardCharsets.UTF_8), true, false));
        var frame = lines.next().orElseThrow();

        assertThat(frame.nanos()).isEqualTo(nanos);
        assertThat(new String(frame.text().toArray(), StandardCharsets.UTF_8)).isEqualTo(text);
        assertThat(frame.stderr()).isTrue();
    }
}
