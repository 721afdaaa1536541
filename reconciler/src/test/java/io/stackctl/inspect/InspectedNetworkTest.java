package io.stackctl.inspect;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.stackctl.spec.Immutable;
import io.stackctl.template.Json;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InspectedNetworkTest {
    private static final String NUMBERS = "com.docker.network.driver.overlay.vxlanid_list";

    @Test
    void aTaskReportsTheNumberOfItsNetworkAsStateAndNotAsWhatWasRequested() {
        var network = new InspectedNetwork(
                "n1",
                "demo_default",
                Instant.EPOCH,
                "overlay",
                Immutable.sorted(Map.of("mtu", "1400", NUMBERS, "4097")),
                Immutable.emptyMap(),
                false,
                false,
                false,
                Optional.empty(),
                Optional.empty());

        var text = Json.compact(network.attached().value());

        assertTrue(
                text.contains("\"DriverConfiguration\":{\"Name\":\"overlay\",\"Options\":{\"mtu\":\"1400\"}}"), text);
        assertTrue(
                text.contains("\"DriverState\":{\"Name\":\"overlay\",\"Options\":{\"" + NUMBERS
                        + "\":\"4097\",\"mtu\":\"1400\"}}"),
                text);
    }
}
