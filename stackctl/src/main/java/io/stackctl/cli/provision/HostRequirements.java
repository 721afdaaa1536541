package io.stackctl.cli.provision;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.function.Predicate;

/** Checks whether stackctl can be installed on a host, and whether the host can become a node. */
final class HostRequirements {
    /** The default ports for traffic between nodes. */
    static final List<String> PORTS = List.of("2377/tcp", "4789/udp", "4788/udp");

    private static final String MIN_GLIBC = "2.28";
    private static final String MIN_ENGINE = "20.10";
    private static final String MIN_NFTABLES = "1.0";

    /**
     * Debian and Ubuntu releases with an older glibc ship nftables 0.9, which is too old. The glibc version is checked
     * instead of the available nftables package, because a new host may have no package lists yet.
     */
    private static final String GLIBC_WITH_NFTABLES = "2.35";

    private HostRequirements() {}

    /** {@code getsPackage} tells whether the command would install the package that it has chosen for the host. */
    static void checkInstallation(
            Host host, PackageOptions packages, Predicate<PackageFile> getsPackage, Problems problems)
            throws InterruptedException {
        var facts = host.facts();
        if (!facts.hasSystemd() || facts.packageFormat().isEmpty() || new Version(facts.glibc()).isBefore(MIN_GLIBC)) {
            problems.add(
                    host,
                    "needs Linux with systemd, apt or dnf, and glibc " + MIN_GLIBC
                            + " or newer; on other systems, use the archive or the container image");
            return;
        }
        if (facts.isUnpackaged()) {
            problems.add(host, "its daemon was not installed from a package; join or upgrade this host manually");
        }
        if (facts.hasStoppedDaemon()) {
            problems.add(
                    host,
                    "has a node's data, but the daemon does not respond; finish any interrupted installation (dpkg --configure -a), and run systemctl start stackd there");
        }
        if (facts.isLocked()) {
            problems.add(host, "is a locked manager; run stackctl swarm unlock there");
        }
        if (facts.clockSkew().compareTo(Limits.MAX_CLOCK_SKEW) > 0) {
            problems.add(
                    host,
                    "its clock differs from this computer's by "
                            + facts.clockSkew().toSeconds()
                            + "s; synchronize both, for example with timedatectl set-ntp true");
        }
        try {
            var file = packages.forHost(facts);
            if (file.version().isBefore(facts.installedVersion())) {
                problems.add(
                        host,
                        "has stackctl " + facts.installedVersion() + ", which is newer than " + file.describe()
                                + (file.isCarried()
                                        ? "; update your clone and run ./install again, or use --package"
                                        : "; use a newer package"));
            } else if (getsPackage.test(file)) {
                PackageRequirements.check(host, file, packages, problems);
            }
            if (!host.isRunning(file) && facts.freeMebibytes() < Limits.MIN_FREE_MEBIBYTES) {
                problems.add(
                        host,
                        "has " + facts.freeMebibytes() + " MiB free in /usr or /var, and needs "
                                + Limits.MIN_FREE_MEBIBYTES + " MiB");
            }
        } catch (CommandException failure) {
            problems.add(host, String.valueOf(failure.getMessage()));
        }
    }

    /** A node rejects the tasks of a network that contains one of its addresses. A route only loses some destinations. */
    static void checkSubnets(Host host, List<NetworkState> networks, Problems problems) {
        for (var network : networks) {
            var subnet = Subnet.parse(network.subnet());
            var address = subnet.flatMap(host.facts()::addressIn);
            var route = subnet.flatMap(host.facts()::routeInto);
            String name = "the cluster's network " + network.name() + " (" + network.subnet() + ")";
            if (address.isPresent()) {
                problems.add(
                        host,
                        address.get().interfaceName() + " has the address "
                                + address.get().ip() + ", which is in " + name
                                + "; move that interface to another subnet. For a Docker network, change bip or default-address-pools in /etc/docker/daemon.json, restart Docker, and recreate the network");
            } else if (route.isPresent()) {
                problems.warn(
                        host,
                        "its route to " + route.get() + " overlaps " + name
                                + ", so it will not reach other hosts in that subnet");
            }
        }
    }

    static void checkNewNode(Host host, Problems problems) {
        var facts = host.facts();
        if (facts.engineVersion().isEmpty() && !facts.engineInstallable()) {
            problems.add(host, "its distribution has no Docker Engine package; install the engine first");
        }
        if (!facts.engineVersion().isEmpty() && new Version(facts.engineVersion()).isBefore(MIN_ENGINE)) {
            problems.add(
                    host,
                    "its Docker Engine version is " + facts.engineVersion() + "; install Docker Engine " + MIN_ENGINE
                            + " or newer (not the snap or Podman)");
        }
        boolean oldDistribution =
                facts.packageFormat().equals("deb") && new Version(facts.glibc()).isBefore(GLIBC_WITH_NFTABLES);
        if (facts.nftables().isEmpty() ? oldDistribution : new Version(facts.nftables()).isBefore(MIN_NFTABLES)) {
            problems.add(
                    host,
                    "needs nftables " + MIN_NFTABLES
                            + " or newer for traffic between nodes; install it, or use a newer system such as Debian 12");
        }
        if (facts.inDockerSwarm()) {
            problems.add(
                    host,
                    "is part of a Docker swarm; see stackctl import --help to migrate its stacks, or run docker swarm leave there");
        } else {
            PORTS.stream()
                    .filter(facts::listensOn)
                    .forEach(port -> problems.add(
                            host, "port " + port + " is in use; find the program with ss -lntup, and stop it"));
        }
    }
}
