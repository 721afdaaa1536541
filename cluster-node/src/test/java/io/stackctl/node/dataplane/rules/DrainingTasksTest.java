package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrainingTasksTest {
    private static final Ipv4Address HERE = address("10.0.0.5");
    private static final Ipv4Address ELSEWHERE = address("10.0.0.6");

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    private static NodeRules rules(List<Ipv4Address> ofService, List<Ipv4Address> passed) {
        var services = Table.<Ipv4Address, List<Ipv4Address>>empty().with(address("10.0.0.100"), ofService);
        var targets = passed.stream().map(task -> new Target(task, 80)).toList();
        return new NodeRules(
                Optional.empty(),
                Immutable.sorted(List.<EngineSubnet>of()),
                List.of(new BridgeRules(
                        "br-shop", address("10.0.0.1"), false, Optional.empty(), services, Table.empty())),
                0,
                List.of(new PortRules("tcp", Optional.empty(), 8080, true, List.of(), 1040, targets)),
                Immutable.sorted(List.of(HERE)));
    }

    @Test
    void aTaskHereIsUnroutedWhenItLeavesItsServiceAndAgainWhenNothingIsPassedOnToIt() {
        var serving = rules(List.of(HERE, ELSEWHERE), List.of(HERE));
        var leaving = rules(List.of(), List.of(HERE));
        var none = rules(List.of(), List.of());
        assertThat(DrainingTasks.between(serving, leaving)).containsExactly(InetAddress.ofLiteral("10.0.0.5"));
        assertThat(DrainingTasks.between(leaving, none)).containsExactly(InetAddress.ofLiteral("10.0.0.5"));
        assertThat(DrainingTasks.between(serving, rules(List.of(HERE), List.of())))
                .as("the task only lost its port")
                .isEmpty();
        assertThat(DrainingTasks.between(leaving, leaving)).isEmpty();
        assertThat(DrainingTasks.between(none, none)).isEmpty();
        assertThat(DrainingTasks.between(none, serving)).isEmpty();
    }

    private static Ipv6Rules ipv6(Ipv6Address here, Ipv6Address led) {
        return new Ipv6Rules(
                List.of(),
                Ipv6Rules.NONE.engineBridges(),
                List.of(new Ipv6Port("tcp", 8080, List.of(new Ipv6Port.Target(led, 80)), false)),
                Immutable.sorted(List.of(here)),
                Ipv6Rules.NONE.boundPorts());
    }

    @Test
    void soIsItsAddressOfIpv6() {
        var here = Ipv6Address.parse("fd00::5").orElseThrow();
        var elsewhere = Ipv6Address.parse("fd00::6").orElseThrow();
        assertThat(DrainingTasks.between(ipv6(here, here), ipv6(here, elsewhere)))
                .containsExactly(InetAddress.ofLiteral("fd00::5"));
        assertThat(DrainingTasks.between(ipv6(here, elsewhere), ipv6(here, here)))
                .isEmpty();
    }
}
