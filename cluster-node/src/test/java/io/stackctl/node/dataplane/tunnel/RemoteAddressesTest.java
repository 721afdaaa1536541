package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteAddressesTest {
    private static final Optional<String> HERE = Optional.of("192.0.2.1");

    private static Table<Ipv4Address, String> endpoints(int count) {
        var all = Table.<Ipv4Address, String>empty();
        for (int i = 1; i <= count; i++) {
            all = all.with(new Ipv4Address(i), "192.0.2." + (1 + i % 2));
        }
        return all;
    }

    private static List<Ipv4Address> changes(Table<Ipv4Address, String> before, Table<Ipv4Address, String> after) {
        var changed = new ArrayList<Ipv4Address>();
        before.forEachChange(after, (address, _) -> changed.add(address), changed::add);
        return changed;
    }

    @Test
    void onlyAddressesOfOtherNodesArePassedToTheKernel() {
        var all = endpoints(4);
        var first = RemoteAddresses.NONE.next(all, HERE);
        assertThat(first.remote().keys()).containsExactly(new Ipv4Address(1), new Ipv4Address(3));

        // One address moves to this node, and another moves to a different node.
        var moved = all.with(new Ipv4Address(1), "192.0.2.1").with(new Ipv4Address(2), "192.0.2.3");
        var second = first.next(moved, HERE);
        assertThat(second.remote().keys()).containsExactly(new Ipv4Address(2), new Ipv4Address(3));
        assertThat(changes(first.remote(), second.remote())).containsExactly(new Ipv4Address(1), new Ipv4Address(2));

        // This node's address changes.
        assertThat(second.next(moved, Optional.of("192.0.2.3")).remote().keys())
                .containsExactly(new Ipv4Address(1), new Ipv4Address(3), new Ipv4Address(4));
    }

    @Test
    void whatTasksHereHaveIsNotForeignWhileNothingReportsWhichNodeThisIs() {
        var unknown = RemoteAddresses.NONE.next(endpoints(4), Optional.empty());
        assertThat(unknown.excluding(List.of(new Ipv4Address(2))).keys())
                .containsExactly(new Ipv4Address(1), new Ipv4Address(3), new Ipv4Address(4));

        // A task on another node may reuse the address of a task that has ended.
        var known = unknown.next(endpoints(4), HERE);
        assertThat(known.excluding(List.of(new Ipv4Address(1))).keys())
                .containsExactly(new Ipv4Address(1), new Ipv4Address(3));
    }
}
