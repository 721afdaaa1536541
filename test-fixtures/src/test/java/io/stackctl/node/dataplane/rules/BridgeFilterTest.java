package io.stackctl.node.dataplane.rules;

import static io.stackctl.node.dataplane.rules.VirtualIpRulesTest.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A host with a cluster bridge and a bridge for virtual machines, whose packets the host firewall would drop if it saw
 * them.
 */
@Tag("e2e")
class BridgeFilterTest {
    private static final String OF_ALL_BRIDGES = "/proc/sys/net/bridge/bridge-nf-call-iptables";
    private static final String NODE = command(Node.class);

    /** Wraps {@code ip} so that commands for the bridge's options name a device that does not exist. */
    private static final String BRIDGE_OPTIONS_FAIL = """
            ip=$(readlink -f %s) && mkdir /run/real && cp $ip /run/real/ip &&
            printf '#!/bin/sh\\nsed -u "s/^link set br-/link set no-/" | /run/real/ip "$@"\\n' > /run/ip &&
            chmod +x /run/ip && mount --bind /run/ip $ip &&
            """.formatted(Commands.path("ip", "iproute2"));

    private static String command(Class<?> main) {
        return "'" + String.join("' '", Commands.java(main)) + "'";
    }

    /** Runs as a process on the simulated host, because it reads and writes that host's /sys. */
    static final class Node {
        private Node() {}

        public static void main(String[] arguments) {
            var firewall = new Firewall(new NodeId("test"));
            try {
                firewall.apply(VirtualIpRulesTest.rules(address("10.5.0.2")));
            } catch (IOException refused) {
                System.out.println(refused.getMessage());
            }
            System.out.println("follows: " + !firewall.isStale());
        }
    }

    /** Removes the virtual IP from the bridge, and then runs the check that a daemon runs every few seconds. */
    static final class RobbedNode {
        private RobbedNode() {}

        public static void main(String[] arguments) throws IOException {
            var firewall = new Firewall(new NodeId("test"));
            var rules = VirtualIpRulesTest.rules(address("10.5.0.2"));
            firewall.apply(rules);
            var _ = HostProgram.find("ip")
                    .orElseThrow()
                    .run("", "address", "del", "10.5.0.100/32", "dev", "br-0123456789ab");
            firewall.check();
            firewall.apply(rules);
            System.out.println("has looked");
        }
    }

    @Test
    void aServiceAddressThatAnotherProcessTakesFromTheBridgeIsPutBack() {
        try (var hosts = SimulatedHosts.of("""
                host 1
                bridge 1 br-0123456789ab 10.5.0
                container 1 br-0123456789ab 10.5.0.2 task
                container 1 br-0123456789ab 10.5.0.4 client
                """)) {
            assertThat(hosts.read("h1", command(RobbedNode.class))).contains("has looked");

            assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("task 10.5.0.4");
        }
    }

    @Test
    void aNodeThatCannotAddVirtualIpsToItsBridgeIsOutOfSync() {
        try (var hosts = SimulatedHosts.of("host 1\nbridge 1 br-0123456789ab 10.5.0\n")) {
            assertThat(hosts.read("h1", BRIDGE_OPTIONS_FAIL + NODE)).contains("nf_call_iptables", "follows: false");
            assertThat(hosts.read("h1", NODE)).contains("follows: true");
        }
    }

    @Test
    void serviceAddressesWorkWithAReadOnlySys() {
        try (var hosts = SimulatedHosts.of("""
                host 1
                bridge 1 br-0123456789ab 10.5.0
                container 1 br-0123456789ab 10.5.0.2 task
                container 1 br-0123456789ab 10.5.0.4 client
                """)) {
            hosts.run("h1", "echo 0 > " + OF_ALL_BRIDGES);

            assertThat(hosts.read("h1", "mount -o remount,bind,ro /sys && " + NODE))
                    .contains("follows: true");

            assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("task 10.5.0.4");

            hosts.run("h1", "ip link add veth1 type veth peer name peer1 && ip link set veth1 master br-0123456789ab");
            assertThat(hosts.read("h1", "mount -o remount,bind,ro /sys && " + NODE))
                    .contains("follows: true");
            assertThat(hosts.read("h1", "cat /sys/class/net/veth1/brport/hairpin_mode"))
                    .isEqualTo("1");
        }
    }

    @Test
    void theFirewallSeesThePacketsOfOurBridgesAlone() {
        try (var hosts = SimulatedHosts.of("""
                host 1
                bridge 1 br-0123456789ab 10.5.0
                container 1 br-0123456789ab 10.5.0.2 task
                container 1 br-0123456789ab 10.5.0.4 client
                bridge 1 virbr0 10.6.0
                container 1 virbr0 10.6.0.2 guest
                container 1 virbr0 10.6.0.3 neighbour
                ip netns exec h1 nft 'table ip own { chain passing { type filter hook forward priority 0; ip saddr 10.6.0.0/24 drop; }; }'
                """)) {
            hosts.run("h1", "echo 0 > " + OF_ALL_BRIDGES);

            assertThat(hosts.read("h1", NODE)).contains("follows: true");

            assertThat(hosts.query("client", "tcp", "10.5.0.100", 80, 1)).containsExactly("task 10.5.0.4");
            assertThat(hosts.query("neighbour", "tcp", "10.6.0.2", 80, 1)).containsExactly("guest 10.6.0.3");
            hosts.run("h1", "echo 1 > " + OF_ALL_BRIDGES);
            assertThat(hosts.query("neighbour", "tcp", "10.6.0.2", 80, 1)).containsExactly("timeout");
        }
    }
}
