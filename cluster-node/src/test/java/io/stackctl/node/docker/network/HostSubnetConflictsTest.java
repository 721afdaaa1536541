package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Subnet;
import org.junit.jupiter.api.Test;

class HostSubnetConflictsTest {
    private static Subnet subnet(String text) {
        return Subnet.parse(text).orElseThrow();
    }

    @Test
    void anInterfaceWithAnAddressOfTheSubnetIsNamed() {
        assertThat(HostSubnetConflicts.userOf(subnet("127.0.0.0/24"), "br-1")).contains("lo has 127.0.0.1");
    }

    @Test
    void theNetworksOwnInterfaceAndAForeignSubnetAreNoMatter() {
        assertThat(HostSubnetConflicts.userOf(subnet("127.0.0.0/24"), "lo")).isEmpty();
        assertThat(HostSubnetConflicts.userOf(subnet("203.0.113.0/24"), "br-1")).isEmpty();
    }
}
