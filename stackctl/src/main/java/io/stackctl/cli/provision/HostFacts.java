package io.stackctl.cli.provision;

import io.stackctl.cluster.HostNetworks;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The output of the {@code inspect} step of {@code host.sh}. A string value is empty if the host does not report it.
 */
record HostFacts(List<String> lines, Instant receivedAt) {
    /** An IPv4 address of an interface. */
    record Address(String interfaceName, Ipv4Address ip, int prefix) {}

    static HostFacts parse(String output, Instant receivedAt) {
        return new HostFacts(output.lines().toList(), receivedAt);
    }

    String hostname() {
        return text("hostname");
    }

    /** The CPU architecture, as {@code uname -m} prints it. */
    String architecture() {
        return text("machine");
    }

    /** The architecture of the host's Debian packages. It differs from the kernel's on a 32-bit system with a 64-bit kernel. */
    String debianArchitecture() {
        return has("debian-architecture")
                ? text("debian-architecture")
                : architecture().replace("x86_64", "amd64").replace("aarch64", "arm64");
    }

    /** The {@code ID} in {@code /etc/os-release}. */
    String distribution() {
        return text("distribution");
    }

    String glibc() {
        return text("glibc");
    }

    String nftables() {
        return text("nftables");
    }

    boolean hasSystemd() {
        return has("systemd");
    }

    /** Returns {@code deb} or {@code rpm}. */
    String packageFormat() {
        return text("packages");
    }

    long freeMebibytes() {
        return number("free");
    }

    Duration clockSkew() {
        return Duration.ofSeconds(number("time") - receivedAt.getEpochSecond()).abs();
    }

    /** The addresses that the host can advertise. */
    List<Address> addresses() {
        return parseAddresses("address");
    }

    /** Also searches the bridges of containers and virtual machines. */
    Optional<Address> addressIn(Subnet subnet) {
        return Stream.concat(addresses().stream(), parseAddresses("bridge").stream())
                .filter(address -> subnet.contains(address.ip()))
                .findFirst();
    }

    Optional<Subnet> routeInto(Subnet subnet) {
        var routes =
                values("route").flatMap(text -> Subnet.parse(text).stream()).toList();
        return HostNetworks.of(List.of(), routes).routeInto(subnet);
    }

    boolean hasUfw() {
        return text("ufw").equals("active");
    }

    /** Whether the user who logged in can reach the daemon's socket without sudo. */
    boolean userHasAccess() {
        return has("access");
    }

    boolean hasVolume(String name) {
        return values("volume").anyMatch(name::equals);
    }

    boolean hasContainersOf(String nodeId) {
        return values("containers").anyMatch(nodeId::equals);
    }

    private List<Address> parseAddresses(String key) {
        return values(key)
                .map(text -> text.split("[ /]", -1))
                .filter(parts -> parts.length > 1)
                .flatMap(parts -> Ipv4Address.parse(parts[1]).stream()
                        .map(ip -> new Address(
                                parts[0], ip, parts.length > 2 ? Integer.parseInt(parts[2]) : Integer.SIZE)))
                .toList();
    }

    /** The interface of the default route. */
    String defaultRouteInterface() {
        return text("uplink");
    }

    /** {@code port} has the form {@code 2377/tcp}. */
    boolean listensOn(String port) {
        return values("listening").anyMatch(port::equals);
    }

    /** The version of Docker Engine; {@code unknown} if there is only a {@code docker} command. */
    String engineVersion() {
        return text("engine");
    }

    boolean engineInstallable() {
        return has("engine-package");
    }

    boolean inDockerSwarm() {
        return values("swarm").anyMatch(state -> !state.isEmpty() && !state.equals("inactive"));
    }

    /** The version of the stackctl package. */
    String installedVersion() {
        return text("installed");
    }

    /** Whether the stackctl package is the one without a Java runtime. */
    boolean usesHostJava() {
        return text("installed-architecture").equals("all");
    }

    /** Whether stackd was installed from the release archive or the container image instead of a package. */
    boolean isUnpackaged() {
        return has("unpackaged");
    }

    /** Whether the running daemon is the installed build. */
    boolean isDaemonCurrent() {
        return has("restarted");
    }

    boolean isMember() {
        return text("state").equals("active");
    }

    boolean isLocked() {
        return text("state").equals("locked");
    }

    /** Whether the host has a node's data, but no daemon responds. */
    boolean hasStoppedDaemon() {
        return has("data") && !has("state");
    }

    String nodeId() {
        return text("node");
    }

    String clusterId() {
        return text("cluster");
    }

    String advertisedAddress() {
        return text("advertised");
    }

    private boolean has(String key) {
        return !text(key).isEmpty();
    }

    private long number(String key) {
        return text(key).matches("[0-9]{1,15}") ? Long.parseLong(text(key)) : 0;
    }

    private String text(String key) {
        return values(key).findFirst().orElse("");
    }

    private Stream<String> values(String key) {
        return lines.stream().filter(line -> line.startsWith(key + "=")).map(line -> line.substring(key.length() + 1));
    }
}
