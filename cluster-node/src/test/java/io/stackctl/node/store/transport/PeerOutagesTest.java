package io.stackctl.node.store.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ConnectivityState;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PeerOutagesTest {
    @Test
    void anOutageIsLoggedWhenItBeginsAndWhenItEnds() {
        var lines = new ArrayList<String>();
        var outages = new PeerOutages(lines::add);

        outages.observe("b", ConnectivityState.READY);
        for (int attempt = 0; attempt < 50; attempt++) {
            outages.observe("b", ConnectivityState.CONNECTING);
            outages.observe("b", ConnectivityState.TRANSIENT_FAILURE);
        }
        outages.observe("b", ConnectivityState.READY);
        outages.observe("b", ConnectivityState.READY);

        assertThat(lines).containsExactly("cannot reach manager b", "manager b is reachable again");
    }
}
