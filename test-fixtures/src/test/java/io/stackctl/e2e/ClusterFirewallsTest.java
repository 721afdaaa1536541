package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.lab.Fabric;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** DNS, published ports and outbound traffic work on a host whose firewall allows the traffic that the manual lists. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterFirewallsTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;
    private Member guarded;
    private ClusterConnectivity paths;

    @BeforeEach
    void deploy() {
        cluster = LAB.cluster();
        guarded = cluster.member(5);
        paths = new ClusterConnectivity(cluster);
        paths.deploy(cluster.member(1));
    }

    /** Powering off discards the firewall, so the next test gets a freshly booted host. */
    @AfterEach
    void switchOff() {
        guarded.host().powerOff();
    }

    private void run(PackageLayer packages, String lines) throws IOException {
        var directory = Files.createDirectories(guarded.host().directory().resolve(packages.name()));
        guarded.host().run(packages.within(directory, lines));
    }

    /** Outbound traffic depends on the engine's rules, not on the daemon's. */
    private void awaitOutboundTraffic() {
        guarded.write("index.html", "outside\n");
        int port = FreePorts.next();
        var _ = cluster.lab()
                .fabric()
                .startOutside("%s httpd -f -p %d -h %s"
                        .formatted(
                                Commands.path("busybox", "busybox-static"),
                                port,
                                guarded.host().directory()));
        Await.until(
                "a task reaches a host outside the cluster",
                LabCluster.LIMIT,
                () -> LabTask.of(guarded, "demo_client")
                        .query(Fabric.OUTSIDE + ":" + port)
                        .contains("outside"));
        assertThat(guarded.log()).content().doesNotContain("node condition firewall", "node condition forwarding");
    }

    @Test
    void behindUfw() throws IOException {
        var ufw = PackageLayer.with("ufw");
        run(ufw, "ufw allow 2377/tcp\nufw --force enable");
        paths.await(cluster.member(1));
        run(ufw, "ufw reload");
        paths.await(cluster.member(1));
        awaitOutboundTraffic();
    }

    /** The engine starts after firewalld, as it does at boot, and puts its bridges into its own zone. */
    @Test
    void behindFirewalld() throws IOException {
        var firewalld = PackageLayer.with("firewalld", "dbus");
        run(firewalld, """
                for port in 2377/tcp 4789/udp 8080/tcp; do firewall-offline-cmd --add-port=$port; done
                mkdir -p /run/dbus
                dbus-daemon --system --fork </dev/null >/dev/null 2>&1
                firewalld --nofork </dev/null >/dev/null 2>&1 &
                timeout 60 sh -c 'until firewall-cmd --state; do sleep 0.2; done'
                """);
        guarded.host().engine().kill();
        guarded.host().engine().start();
        guarded.host().engine().awaitResponse();
        run(firewalld, "firewall-cmd --zone=docker --list-interfaces | grep -q br-");
        paths.await(cluster.member(1));
        run(firewalld, "firewall-cmd --reload");
        paths.await(cluster.member(1));
        awaitOutboundTraffic();
    }
}
