package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.junit.jupiter.api.Test;

class ConnectionErrorsTest {
    @Test
    void anUnreachableHostHasACause() {
        assertThat(ConnectionErrors.describe(new NoRouteToHostException("null: /192.0.2.1:2377")))
                .isEqualTo("No route to host: 192.0.2.1:2377");
    }

    @Test
    void theSystemCallIsLeftOut() {
        var refused =
                new ConnectException("finishConnect(..) failed with error(-111): Connection refused: /192.0.2.1:2377");

        assertThat(ConnectionErrors.describe(refused)).isEqualTo("Connection refused: 192.0.2.1:2377");
    }
}
