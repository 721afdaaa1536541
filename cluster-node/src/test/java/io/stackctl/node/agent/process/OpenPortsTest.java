package io.stackctl.node.agent.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.node.FreePorts;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Reads the open ports of real processes from the kernel. */
class OpenPortsTest {
    private static final long SELF = ProcessHandle.current().pid();

    @Test
    void portsThatOthersReachAreDistinguishedFromThoseOnTheLoopback() throws Exception {
        try (var outside = new ServerSocket(0);
                var inside = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var open = OpenPorts.of(SELF);
            assertThat(open.external()).contains(outside.getLocalPort()).doesNotContain(inside.getLocalPort());
            assertThat(open.loopback()).contains(inside.getLocalPort()).doesNotContain(outside.getLocalPort());
        }
    }

    @Test
    void aUdpSocketListensUnlessItIsConnected() throws Exception {
        var loopback = InetAddress.ofLiteral("127.0.0.1");
        try (var server = new DatagramSocket(0, loopback);
                var client = new DatagramSocket(0, loopback)) {
            client.connect(server.getLocalSocketAddress());
            assertThat(OpenPorts.of(SELF).udp().orElseThrow())
                    .contains(server.getLocalPort())
                    .doesNotContain(client.getLocalPort());
        }
    }

    @Test
    void theAddressesOfListenersAreReportedUnlessTheyIncludeEveryIpv4Address() throws Exception {
        assumeTrue(new ProcessBuilder("unshare", "--net", "true").start().waitFor() == 0, "needs a network namespace");
        String script = """
                use Socket qw(:all);
                sub serve {
                    my ($family, $address, $port, $only) = @_;
                    socket(my $socket, $family, SOCK_STREAM, 0) or die $!;
                    setsockopt($socket, IPPROTO_IPV6, IPV6_V6ONLY, $only) if $family == AF_INET6;
                    my $packed = inet_pton($family, $address);
                    bind($socket, $family == AF_INET6 ? pack_sockaddr_in6($port, $packed) : pack_sockaddr_in($port, $packed)) or die $!;
                    listen($socket, 1) or die $!;
                    push @sockets, $socket;
                }
                system("ip link set lo up && ip link add net0 type bridge && ip link set net0 up") == 0 or die;
                system("ip address add 10.0.0.2/24 dev net0 && ip address add 10.0.1.2/24 dev net0") == 0 or die;
                system("ip route add default via 10.0.1.1") == 0 or die;
                serve(AF_INET6, "::", 80, 1);
                serve(AF_INET6, "::", 81, 0);
                serve(AF_INET6, "::", 82, 1);
                serve(AF_INET, "0.0.0.0", 82);
                serve(AF_INET, "10.0.0.2", 83);
                serve(AF_INET6, "::ffff:10.0.0.2", 84, 0);
                serve(AF_INET6, "::ffff:0.0.0.0", 85, 0);
                syswrite(STDOUT, "listening\\n");
                <STDIN>;
                """;
        Process program = new ProcessBuilder("unshare", "--net", "perl", "-e", script)
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(program.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("listening");
            var open = OpenPorts.of(program.pid());
            assertThat(open.external()).containsExactlyInAnyOrder(80, 81, 82, 83, 84, 85);
            assertThat(open.bindings())
                    .containsExactly(new Binding(80, "::"), new Binding(83, "10.0.0.2"), new Binding(84, "10.0.0.2"));
            assertThat(open.hasIpv6()).isFalse();
            assertThat(open.defaultNetwork()).map(Object::toString).hasValue("10.0.1.0/24");
        } finally {
            program.destroy();
        }
    }

    @Test
    void aPortWithoutAListenerIsNotOpen() throws Exception {
        int port = FreePorts.next();
        new ServerSocket(port).close();
        var open = OpenPorts.of(SELF);
        assertThat(open.external()).doesNotContain(port);
        assertThat(open.loopback()).doesNotContain(port);
    }
}
