package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.Vxlan;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The tunnels of encrypted networks send through this device. Its peers are the other nodes, each with its underlay
 * address, so the tunnels need no extra addresses or routes. Traffic without a peer is dropped. The device outlives the
 * daemon, which reads the key back from it. Otherwise every restart would interrupt container traffic until all nodes
 * had received the new key.
 */
/** This node's WireGuard device, which encrypts traffic to other nodes. */
final class WireguardDevice {
    /** Has the same prefix as all tunnel interfaces. */
    static final String NAME = TunnelDevice.PREFIX + "wireguard";

    private static final Logger LOG = LoggerFactory.getLogger(WireguardDevice.class);
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /**
     * wg reads the private key from standard input, never from disk or from its arguments, which every user can see.
     */
    private static final String STDIN = "/proc/self/fd/0";

    /**
     * The IPv4 dummy address (RFC 7600). With reverse path filtering, the kernel drops all traffic from an interface
     * without an address.
     */
    private static final String DUMMY_ADDRESS = "192.0.0.8";

    /** Peers changed per call, to stay within the command line limit. */
    private static final int MAX_PEERS_PER_CALL = 200;

    /**
     * The keepalive interval in seconds. It keeps firewalls and NAT open for responses, and shows whether the network
     * path works.
     */
    private static final String KEEP_ALIVE = "25";

    /**
     * A peer with an older handshake counts as unresponsive. WireGuard rekeys with each peer after two minutes and
     * discards the old keys after three.
     */
    private static final Duration MAX_HANDSHAKE_AGE = Duration.ofMinutes(3);

    /** Matches a line of {@code wg show latest-handshakes}: a public key and a time in seconds since 1970. */
    private static final Pattern HANDSHAKE = Pattern.compile("(?m)^(\\S+)\\s+(\\d+)$");

    /** Captures the address in a line of {@code ip -o address show}: {@code INDEX: NAME inet ADDRESS/PREFIX ...} */
    private static final Pattern ADDRESS = Pattern.compile("\\sinet (\\S+)");

    /** The kernel's error when another program has the port. */
    private static final String IN_USE = "Address already in use";

    private final String owner;
    private Optional<HostProgram> wg = Optional.empty();
    private Optional<WireguardKey> key = Optional.empty();
    private String lastError = "";
    private int port;
    private Deadline nextCheck = Deadline.expired();

    /** Peer addresses by public key; empty while the kernel's configuration is unknown. */
    private Optional<Map<String, String>> peers = Optional.empty();

    /** {@code owner} is stored as the device's alias, because other daemons on this host may have one too. */
    WireguardDevice(String owner) {
        this.owner = owner;
    }

    /** Returns this node's public key, or empty if the node has no WireGuard. */
    Optional<String> publicKey(HostProgram ip) {
        if (key.isEmpty() && nextCheck.hasExpired()) {
            wg = wg.or(() -> HostProgram.find("wg"));
            try {
                var existing = wg.isPresent() && isOurs() ? readExistingKey(wg.get()) : Optional.<WireguardKey>empty();
                key = wg.isEmpty() || existing.isPresent() ? existing : Optional.of(generateKey(ip));
            } catch (IOException failure) {
                nextCheck = Deadline.after(PollIntervals.WIREGUARD);
                logFailure("this node cannot join encrypted networks: " + failure.getMessage());
            }
        }
        return key.map(WireguardKey::publicKey);
    }

    private void logFailure(String problem) {
        if (!problem.equals(lastError)) {
            LOG.info("{}", problem);
            lastError = problem;
        }
    }

    /** Returns the key that an earlier run of the daemon left on the device. */
    private static Optional<WireguardKey> readExistingKey(HostProgram wg) throws IOException {
        var secret = wg.run("", "show", NAME, "private-key").strip();
        // That daemon may have exited before setting a key.
        return WireguardKey.isKey(secret)
                ? Optional.of(new WireguardKey(
                        secret, wg.run("", "show", NAME, "public-key").strip()))
                : Optional.empty();
    }

    /** Generates the first key, after checking that the kernel supports WireGuard devices. */
    private static WireguardKey generateKey(HostProgram ip) throws IOException {
        var probe = TunnelDevice.PREFIX + "wg" + ProcessHandle.current().pid() % 1_000_000;
        ip.runBatch(List.of("link add " + probe + " type wireguard", "link del " + probe));
        return WireguardKey.generate();
    }

    private boolean isOurs() throws IOException {
        var alias = INTERFACES.resolve(NAME).resolve("ifalias");
        return Files.exists(alias) && Files.readString(alias).strip().equals(owner);
    }

    /**
     * Creates the device or repairs its configuration.
     *
     * @param address the address by which other nodes know this node
     * @param listenPort the UDP port for traffic from other nodes
     * @param mtu the size of a tunnel's largest packet; packets too large for the network path are fragmented
     */
    void ensure(HostProgram ip, String address, int listenPort, int mtu) throws IOException {
        // A starting daemon applies its saved state before it reports its public key to the managers, so the key may
        // not be loaded yet.
        var _ = publicKey(ip);
        var program = wg.orElseThrow(() -> new IOException("WireGuard is not available on this node"));
        var keyPair = key.orElseThrow(() -> new IOException("WireGuard is not available on this node"));
        if (!isOurs()) {
            if (Files.exists(INTERFACES.resolve(NAME))) {
                throw new IOException("another daemon on this host owns the interface " + NAME);
            }
            ip.runBatch(List.of("link add " + NAME + " type wireguard", "link set " + NAME + " alias " + owner));
            peers = Optional.empty();
            port = 0;
        }
        if (port != listenPort) {
            setKeyAndPort(program, keyPair, listenPort);
            port = listenPort;
            // All nodes use the same port, so the peers' endpoints change too.
            peers = Optional.empty();
        }
        var device = NetworkInterface.getByName(NAME);
        if (device == null || !device.isUp() || device.getMTU() < mtu) {
            start(ip, listenPort, mtu);
        }
        // Behind NAT no other interface has the address, and the kernel sends only from local addresses.
        var localAddress = Underlay.findInterface(address).isEmpty() ? address : DUMMY_ADDRESS;
        setAddress(ip, NAME, localAddress);
        ReversePathFilter.allowAsymmetricRouting(NAME);
    }

    /**
     * Makes this the interface's only address, because a host cannot reach another host at an address that it considers
     * local.
     */
    static void setAddress(HostProgram ip, String device, String address) throws IOException {
        var wanted = address + "/32";
        var lines = new ArrayList<String>();
        addresses(ip, device).stream()
                .filter(other -> !other.equals(wanted))
                .forEach(other -> lines.add("address del " + other + " dev " + device));
        lines.add("address replace " + wanted + " dev " + device);
        ip.runBatch(lines);
    }

    private static List<String> addresses(HostProgram ip, String device) throws IOException {
        return ADDRESS.matcher(ip.run("", "-4", "-o", "address", "show", "dev", device))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Whether the device already has the address from an earlier run of the daemon. */
    boolean hasAddress(HostProgram ip, String address) throws IOException {
        return isOurs() && addresses(ip, NAME).contains(address + "/32");
    }

    /** Brings the device up. The kernel binds the port only at this point, so this is where a port conflict appears. */
    private static void start(HostProgram ip, int listenPort, int mtu) throws IOException {
        try {
            ip.runBatch(List.of("link set " + NAME + " mtu " + mtu + " up"));
        } catch (HostProgram.CommandFailedException refused) {
            throw String.valueOf(refused.getMessage()).contains(IN_USE) ? portInUse(listenPort) : refused;
        }
    }

    private static IOException portInUse(int listenPort) {
        return new IOException("cannot bind UDP port " + listenPort
                + " for encrypted networks; another program on this host may be using it. Choose another port "
                + "for all nodes with \"stackctl swarm update --wireguard-port\"");
    }

    private static void setKeyAndPort(HostProgram wg, WireguardKey key, int listenPort) throws IOException {
        try {
            var _ = wg.run(
                    key.privateKey(), "set", NAME, "listen-port", Integer.toString(listenPort), "private-key", STDIN);
        } catch (HostProgram.CommandFailedException refused) {
            // Discard the error message, which may contain the private key.
            throw portInUse(listenPort);
        }
    }

    /** Sets the peers: the nodes that share an encrypted network with this node, as addresses by public key. */
    void setPeers(Map<String, String> wanted) throws IOException {
        var program = wg.orElseThrow(() -> new IOException("WireGuard is not available on this node"));
        if (peers.equals(Optional.of(wanted))) {
            return;
        }
        var existing = peers.isPresent() ? peers.get() : readPeers(program);
        var changes = new ArrayList<List<String>>();
        existing.keySet().stream()
                .filter(peerKey -> !wanted.containsKey(peerKey))
                .forEach(peerKey -> changes.add(List.of("peer", peerKey, "remove")));
        wanted.forEach((peerKey, address) -> {
            if (!address.equals(existing.get(peerKey))) {
                changes.add(List.of(
                        "peer",
                        peerKey,
                        "endpoint",
                        address + ":" + port,
                        "persistent-keepalive",
                        KEEP_ALIVE,
                        "allowed-ips",
                        address + "/32"));
            }
        });
        peers = Optional.empty();
        for (int from = 0; from < changes.size(); from += MAX_PEERS_PER_CALL) {
            var arguments = new ArrayList<>(List.of("set", NAME));
            changes.subList(from, Math.min(changes.size(), from + MAX_PEERS_PER_CALL))
                    .forEach(arguments::addAll);
            var _ = program.run("", arguments.toArray(String[]::new));
        }
        peers = Optional.of(Map.copyOf(wanted));
    }

    /**
     * Returns the peers that an earlier run of the daemon may have added, without addresses so that those are set
     * again.
     */
    private static Map<String, String> readPeers(HostProgram wg) throws IOException {
        var found = new TreeMap<String, String>();
        wg.run("", "show", NAME, "peers").lines().forEach(peerKey -> found.put(peerKey.strip(), ""));
        return found;
    }

    /** Whether the node responds; empty if it is not a peer of this node. */
    Optional<Boolean> responds(String peerKey, Instant now) throws IOException {
        if (wg.isEmpty() || !peers.orElse(Map.of()).containsKey(peerKey)) {
            return Optional.empty();
        }
        return HANDSHAKE
                .matcher(wg.get().run("", "show", NAME, "latest-handshakes"))
                .results()
                .filter(line -> line.group(1).equals(peerKey))
                .map(line -> Instant.ofEpochSecond(Long.parseLong(line.group(2)))
                        .plus(MAX_HANDSHAKE_AGE)
                        .isAfter(now))
                .findFirst();
    }

    /** Whether the device is still configured correctly. If not, the next {@link #ensure} repairs it. */
    boolean isIntact() throws IOException {
        var device = NetworkInterface.getByName(NAME);
        boolean intact = isOurs()
                && device != null
                && device.isUp()
                && device.getInterfaceAddresses().stream()
                        .anyMatch(address -> address.getAddress() instanceof Inet4Address);
        if (!intact) {
            peers = Optional.empty();
            port = 0;
        }
        return intact;
    }

    /** Removes the device when no network needs it, which closes the port. The key is kept. */
    void remove(Optional<HostProgram> ip) throws IOException {
        if (ip.isPresent() && isOurs()) {
            ip.get().runBatch(List.of("link del " + NAME));
        }
        peers = Optional.empty();
    }

    /**
     * Returns the device's MTU: what the underlay MTU leaves after WireGuard's overhead, or more if that is needed to
     * carry a VXLAN tunnel with MTU {@code tunnel}.
     */
    static int mtu(int underlay, int tunnel) {
        return Math.max(underlay - Vxlan.WIREGUARD_OVERHEAD, tunnel + Vxlan.OVERHEAD);
    }
}
