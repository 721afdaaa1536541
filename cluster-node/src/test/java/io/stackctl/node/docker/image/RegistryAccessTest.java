package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registry errors, as engines report them. */
class RegistryAccessTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "denied: denied",
                "error from registry: denied",
                "Head \"https://registry.example/v2/app/manifests/1\": denied: denied",
                "errors:\ndenied: requested access to the resource is denied\nunauthorized: authentication required\n",
                "denied: Your authorization token has expired. Reauthenticate and try again.",
                "pull access denied for app, repository does not exist or may require 'docker login'",
                "no basic auth credentials",
                "unexpected status from HEAD request to https://registry.example/v2/app/manifests/1: 401",
                "unexpected status from HEAD request to https://registry.example/v2/app/manifests/1: 403 Forbidden"
            })
    void aClientThatIsNotLetInNeedsALogin(String text) {
        assertThat(RegistryAccess.classify(new RuntimeFailure(Kind.BROKEN, text))
                        .kind())
                .isEqualTo(Kind.LOGIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "toomanyrequests: You have reached your unauthenticated pull rate limit.",
                "open /var/lib/docker/tmp: permission denied: no space",
                "manifest unknown: manifest unknown",
                "received unexpected HTTP status: 503 Service Unavailable"
            })
    void otherFailuresStayWhatTheyAre(String text) {
        assertThat(RegistryAccess.classify(new RuntimeFailure(Kind.BROKEN, text))
                        .kind())
                .isEqualTo(Kind.BROKEN);
    }

    @Test
    void itsMessageIsOneShortLineWithoutWhatItWasSent() {
        var page = "error parsing HTTP 400 response body: <html>\r\n\tAuthorization: Basic amFuZTpzZWNyZXQ=\u001b[31m"
                + " https://jane:secret@registry.example/v2/ " + "x".repeat(5_000);
        assertThat(RegistryAccess.safeMessage(new RuntimeFailure(Kind.BROKEN, page)))
                .startsWith(
                        "error parsing HTTP 400 response body: <html> Authorization: Basic *** [31m https://***@registry")
                .doesNotContain("amFuZTpzZWNyZXQ", "secret")
                .hasSizeLessThan(300);
    }
}
