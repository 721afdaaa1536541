package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClientId;
import io.stackctl.node.limits.ClientLimits;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NewClientsTest {
    private static final Instant ISSUED = Instant.parse("2026-01-01T00:00:00Z");
    private static final ClientId CLIENT = new ClientId("laptop");

    private final NewClients clients = new NewClients();

    @Test
    void aNewOneThatTheStateLacksMayBeUnreplicated() {
        assertThat(clients.mayBeUnreplicated(CLIENT, ISSUED, ISSUED.plusSeconds(1)))
                .isTrue();
        assertThat(clients.mayBeUnreplicated(CLIENT, ISSUED, ISSUED.plus(ClientLimits.REPLICATION_TIMEOUT)))
                .isFalse();
    }

    @Test
    void oneThatTheStateHadIsNone() {
        clients.recordKnown(CLIENT, ISSUED, ISSUED.plusSeconds(1));
        assertThat(clients.mayBeUnreplicated(CLIENT, ISSUED, ISSUED.plusSeconds(1)))
                .isFalse();
        assertThat(clients.mayBeUnreplicated(new ClientId("other"), ISSUED, ISSUED.plusSeconds(1)))
                .isTrue();
    }
}
