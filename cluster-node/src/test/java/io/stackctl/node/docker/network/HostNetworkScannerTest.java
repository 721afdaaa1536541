package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NetworkId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostNetworkScannerTest {
    @TempDir
    private Path root = Path.of("");

    private void write(String file, String text) throws IOException {
        var path = root.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, text);
    }

    @Test
    void routesAreThoseOfTheHostAndNotOfItsCluster() throws IOException {
        var own = Bridge.name(new NetworkId("n1"));
        write("proc/net/route", """
                Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT
                eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
                eth0\t0000090A\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                tun0\t00000000\t00000000\t0001\t0\t0\t0\t00000080\t0\t0\t0
                *\t0000010A\t00000000\t0201\t0\t0\t0\t0000FFFF\t0\t0\t0
                docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                %s\t0001000A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
                vx-transit\t000013C6\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                """.formatted(own));
        write("sys/class/net/vx-transit/ifalias", "node1\n");

        assertThat(new HostNetworkScanner(root).scanExcluding(List.of("n1")).routes())
                .extracting(Object::toString)
                .containsExactly("10.9.0.0/16", "172.17.0.0/16");
    }

    /**
     * Cloud providers put name servers at the start of the default container address pool, reached through the default
     * route.
     */
    @Test
    void nameServersAreReachedAsWellAlsoThoseBehindOneOfTheHost() throws IOException {
        write("etc/resolv.conf", "search corp\nnameserver 127.0.0.53\noptions edns0\n");
        write("run/systemd/resolve/resolv.conf", "nameserver 10.0.0.2\nnameserver fd00::1\nnameserver eth0\n");

        assertThat(new HostNetworkScanner(root).scanExcluding(List.of()).routes())
                .extracting(Object::toString)
                .containsExactly("10.0.0.2/32");
    }
}
