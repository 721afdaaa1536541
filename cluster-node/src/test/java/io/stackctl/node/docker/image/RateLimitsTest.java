package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.RuntimeFailure;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitsTest {
    @ParameterizedTest
    @CsvSource({"401, LOGIN, false", "403, LOGIN, false", "429, REFUSED, true", "400, REFUSED, false"})
    void theStatusDecidesIfTheRegistrysTextIsUnknown(int status, RuntimeFailure.Kind kind, boolean limited) {
        var failure = RegistryAccess.classify(
                new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "error from registry: no", status));
        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(new RateLimits(PullLimits.DEFAULT).recordFailure("app:1", Optional.empty(), failure))
                .isEqualTo(limited);
    }

    @ParameterizedTest
    @CsvSource({
        "toomanyrequests: slow down, true",
        "error from registry: You have reached your unauthenticated pull rate limit., true",
        "error from registry: Rate exceeded, true",
        "'error from registry: retry-after: 1.2ms, allowed: 44000/minute', true",
        "error from registry: Data limit exceeded, true",
        "manifest for team/retry-after:1 not found, false",
        "unexpected status from HEAD request to https://registry.example/v2/app/manifests/1: 429, true",
        "manifest for team/rate-limiter:1 not found, false"
    })
    void rateLimitsAreRecognizedWithBothImageStores(String message, boolean limited) {
        var failure = new RuntimeFailure(RuntimeFailure.Kind.BROKEN, message);

        assertThat(new RateLimits(PullLimits.DEFAULT).recordFailure("app:1", Optional.empty(), failure))
                .isEqualTo(limited);
    }
}
