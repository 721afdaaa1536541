package io.stackctl.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares two tasks on two networks. The old task's addresses end in 2, and the new task's in 3. */
class PortLossTest {
    private static final String EVERYWHERE = "0.0.0.0";

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 10.0.1.3", "0.0.0.0, ::", "10.0.0.2, 10.0.1.3", "10.0.0.2, ::"})
    void aLostNetworkIsAHintThatNamesThePortAndTheAddress(String before, String after) {
        assertThat(PortLoss.onSomeNetwork(task(2, before), task(3, after)))
                .singleElement()
                .satisfies(loss -> {
                    assertThat(loss.conclusive()).isFalse();
                    assertThat(loss.description()).contains("port 80", after);
                });
    }

    @ParameterizedTest
    @CsvSource({"::, ::", "10.0.1.2, 10.0.1.3", "10.0.1.2, 0.0.0.0", "::, 10.0.0.3"})
    void aListenerThatKeepsItsIpv4NetworksLosesNothing(String before, String after) {
        assertThat(PortLoss.onSomeNetwork(task(2, before), task(3, after))).isEmpty();
    }

    private static Task task(int host, String listenAddress) {
        List<Binding> bindings = listenAddress.equals(EVERYWHERE) ? List.of() : List.of(new Binding(80, listenAddress));
        var ports = new ListeningPorts(List.of(80), List.of(), List.of(), List.of(), List.of(), bindings, false);
        Task task = Histories.slot(1, "up:5")
                .newest()
                .addressed(List.of(address("a", "10.0.0." + host), address("b", "10.0.1." + host)));
        return task.reporting(task.status()
                .withPhase(Phase.RUNNING, Histories.NOW, TaskActivity.routine(""))
                .withPorts(ports));
    }

    private static TaskAddress address(String network, String address) {
        return new TaskAddress(
                new NetworkId(network), Ipv4Address.parse(address).orElseThrow());
    }
}
