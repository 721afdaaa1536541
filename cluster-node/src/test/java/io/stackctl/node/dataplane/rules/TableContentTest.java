package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.fixtures.node.AllocatedBytes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableContentTest {
    private static final String BRIDGE = "br-0123456789ab";
    private static final Ipv4Address GATEWAY = address("10.1.0.1");
    private static final int FIRST = address("10.2.0.0").bits();

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    private static Table<Ipv4Address, List<Ipv4Address>> services(int count) {
        var services = Table.<Ipv4Address, List<Ipv4Address>>empty();
        for (int i = 0; i < count; i++) {
            services = services.with(new Ipv4Address(FIRST + i), List.of(new Ipv4Address(FIRST - 1 - i)));
        }
        return services;
    }

    private static NodeRules rules(Table<Ipv4Address, List<Ipv4Address>> services, PortRules... ports) {
        return new NodeRules(
                Optional.empty(),
                Immutable.sorted(List.<EngineSubnet>of()),
                List.of(new BridgeRules(BRIDGE, GATEWAY, false, Optional.empty(), services, Table.empty())),
                0,
                List.of(ports),
                Immutable.sorted(List.of(GATEWAY)));
    }

    private static TableContent content(NodeRules rules) {
        return TableContent.of("t", "vx", rules, true);
    }

    /** The same rules give the same table, regardless of earlier updates. */
    @Test
    void aTableThatWasCarriedOnIsTheOneThatIsRecreated() {
        var http = new PortRules(
                "tcp",
                Optional.empty(),
                80,
                true,
                List.of(new Target(GATEWAY, 80)),
                2000,
                List.of(new Target(GATEWAY, 80)));
        var bound =
                new PortRules("udp", Optional.of(GATEWAY), 53, true, List.of(new Target(GATEWAY, 53)), 2001, List.of());
        var steps = List.of(
                rules(services(3), http),
                rules(services(3).with(new Ipv4Address(FIRST), List.of()), http, bound),
                rules(services(1), bound),
                rules(Table.empty()),
                rules(services(2), http));
        var carried = content(steps.getFirst());
        for (var step : steps) {
            carried = carried.next("vx", step);
            var again = content(step).ruleset();
            assertThat(carried.ruleset().updateScript(again, _ -> 0)).isEmpty();
            assertThat(again.updateScript(carried.ruleset(), _ -> 0)).isEmpty();
        }
    }

    private static long cost(int services, List<Integer> written) {
        var all = services(services);
        var known = content(rules(all));
        var changed = rules(all.with(new Ipv4Address(FIRST + 7), List.of(GATEWAY)));
        return AllocatedBytes.of(() -> {
            var text = known.next("vx", changed).ruleset().updateScript(known.ruleset(), size -> {
                written.add(size);
                return 0;
            });
            assertThat(text.lines()).hasSize(2);
        });
    }

    @Test
    void oneChangedServiceIsOneRuleAmongHowManyServicesEver() {
        var written = new ArrayList<Integer>();
        long few = cost(100, written);
        written.clear();
        assertThat(cost(10_000, written)).isLessThan(few * 2);
        assertThat(written).containsOnly(1).hasSizeLessThan(10);
    }
}
