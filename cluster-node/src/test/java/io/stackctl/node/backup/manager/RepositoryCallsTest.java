package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ResticAccess;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepositoryCallsTest {
    private static final ResticAccess OLD =
            access("s3:a/b", "ca", Map.of("AWS_SESSION_TOKEN", "old", "HTTPS_PROXY", "proxy"));

    private static ResticAccess access(String location, String ca, Map<String, String> variables) {
        return ResticAccess.newBuilder()
                .setLocation(location)
                .setCaCertificate(ca)
                .addAllEnvironment(Pairs.toMessages(variables))
                .build();
    }

    @Test
    void newCredentialsKeepTheCaAndTheProxy() {
        var merged = RepositoryCalls.withKeptSettings(access("s3:a/b", "", Map.of("AWS_ACCESS_KEY_ID", "new")), OLD);
        assertThat(merged.getCaCertificate()).isEqualTo("ca");
        assertThat(Pairs.fromMessages(merged.getEnvironmentList()))
                .containsOnlyKeys("AWS_ACCESS_KEY_ID", "HTTPS_PROXY");
    }

    @Test
    void aNewCaKeepsTheCredentials() {
        var merged = RepositoryCalls.withKeptSettings(access("s3:a/b", "new", Map.of()), OLD);
        assertThat(merged.getCaCertificate()).isEqualTo("new");
        assertThat(merged.getEnvironmentList()).hasSameElementsAs(OLD.getEnvironmentList());
    }

    @Test
    void anotherLocationGetsNoOldCredentials() {
        var given = access("s3:other/b", "", Map.of());
        assertThat(RepositoryCalls.withKeptSettings(given, OLD)).isEqualTo(given);
    }
}
