package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests networks shared by several stacks, following the commands in reverse proxy guides. */
@Tag("slow")
class NetworkTutorialTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("proxy:1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(String line) {
        return ProcessRun.of(cluster, line.split(" "));
    }

    private String good(String line) {
        var run = run(line);
        assertThat(run.code()).as("%s:\n%s", line, run.err()).isZero();
        return run.out();
    }

    private String refused(String line) {
        var run = run(line);
        assertThat(run.code()).as("%s:\n%s", line, run.out()).isEqualTo(1);
        return run.err();
    }

    /** A stack with one service on the external network {@code edge}. */
    private String proxy() throws Exception {
        return Files.writeString(directory.resolve("proxy.yml"), """
                        services:
                          proxy:
                            image: proxy:1
                            x-drain: 0s
                            networks: [edge]
                            deploy:
                              update_config: { monitor: 1ms }
                        networks:
                          edge:
                            external: true
                        """).toString();
    }

    @Test
    void aStackIsOnANetworkThatWasCreatedBeforeAndThatOutlivesIt() throws Exception {
        var file = proxy();
        assertThat(refused("deploy -c " + file + " proxy"))
                .contains("network \"edge\" is declared as external, but could not be found. You need to create a"
                        + " swarm-scoped network before the stack is deployed: stackctl network create --driver overlay"
                        + " --attachable edge");

        var created = run("network create --driver overlay --attachable --label team=a --label tier=front edge");
        assertThat(created.code()).as(created.err()).isZero();
        assertThat(created.out()).matches("[a-z0-9]{25}\n");
        assertThat(created.err()).isEqualTo(ProcessRun.CLUSTER_LINE);
        var id = created.out().strip();
        var subnet = good("network inspect -f {{(index(.IPAM.Config)0).Subnet}} edge");

        good("deploy -c " + file + " proxy");
        assertThat(refused("network rm edge"))
                .isEqualTo(
                        ProcessRun.CLUSTER_LINE + "network 'edge' is in use by the following service: proxy_proxy\n");
        assertThat(good("network inspect --verbose edge"))
                .contains(
                        "\"Id\": \"" + id + "\"", "\"Name\": \"proxy_proxy.1.", "\"Name\": \"fake\"", "\"team\": \"a\"")
                .contains("\"proxy_proxy\": {\n");
        assertThat(good("network inspect --pretty edge")).contains("Service:\tproxy_proxy  ", "\n - proxy_proxy.1.");
        assertThat(good(
                        "inspect -f {{range(.NetworksAttachments)}}{{.Network.Spec.Name}}|{{range(.Network.IPAMOptions.Configs)}}"
                                + "{{.Subnet}}{{end}}{{end}} "
                                + good("service ps -q --no-trunc proxy_proxy").strip()))
                .isEqualTo("edge|" + subnet);
        assertThat(good("network ls --no-trunc")).isEqualTo("""
                NETWORK ID                  NAME      DRIVER    SCOPE
                %s   edge      overlay   swarm
                """.formatted(id));

        good("rm proxy");
        Await.until("no service is left", LIMIT, () -> good("service ls -q").isEmpty());
        assertThat(good("network inspect -f {{(index(.IPAM.Config)0).Subnet}} edge"))
                .isEqualTo(subnet);
        assertThat(good("network rm edge")).isEqualTo("edge\n");
        assertThat(good("network ls -q")).isEmpty();
        Await.until(
                "the network is removed",
                LIMIT,
                () -> cluster.state().networks().size() == 0);
    }

    @Test
    void addressesAreGivenOnceAndThoseThatTheUserChoseAreKept() {
        good("network create --subnet 10.70.0.0/24 --gateway 10.70.0.9 --ip-range 10.70.0.128/25 front");
        assertThat(good("network inspect -f {{json(.IPAM.Config)}} front"))
                .isEqualTo(
                        "[{\"Subnet\":\"10.70.0.0/24\",\"IPRange\":\"10.70.0.128/25\",\"Gateway\":\"10.70.0.9\"}]\n");
        good("service create --name web --network front --update-monitor 1ms proxy:1");
        assertThat(good("network inspect -f {{range(.Containers)}}{{.IPv4Address}}{{end}} front"))
                .isEqualTo("10.70.0.128/24\n");

        assertThat(refused("network create --subnet 10.70.0.64/26 other"))
                .contains("subnet 10.70.0.64/26 overlaps network \"front\" (10.70.0.0/24)");
        assertThat(refused("network create --subnet 127.0.0.0/24 other")).contains("cannot be used for a network");
        assertThat(refused("network create --subnet 10.71.0.5/24 other"))
                .isEqualTo("invalid subnet 10.71.0.5/24: it should be 10.71.0.0/24\n");
        assertThat(refused("network create --subnet 10.71.0.0/24 --gateway 10.72.0.1 other"))
                .contains("no matching subnet for gateway 10.72.0.1");
        assertThat(refused("network create --gateway 10.72.0.1 other"))
                .isEqualTo("every ip-range or gateway must have a corresponding subnet\n");
        assertThat(good("network ls --format {{.Name}}")).isEqualTo("front\n");
    }

    @Test
    void eachServiceHasAnAddressOfItsOwnAsLongAsTheNetworkHasOne() {
        good("network create --subnet 10.70.0.0/24 front");
        good("network create --subnet 10.71.0.0/30 tiny");
        good("service create --name web --network front --network tiny --update-monitor 1ms proxy:1");
        var own = good("service inspect -f {{range(.Endpoint.VirtualIPs)}}{{.Addr}}{{end}} web")
                .strip();
        assertThat(own).matches("10\\.70\\.0\\.\\d+/24");
        good("service update --update-monitor 1ms --force web");
        assertThat(good("service inspect web")).contains("\"Addr\": \"" + own + "\"");
        var address = own.substring(0, own.indexOf('/'));
        assertThat(good("network inspect --verbose front")).contains("\"VIP\": \"" + address + "\"");
        assertThat(good("network inspect --pretty front")).contains("Service:\tweb  " + address + "\n - web.1.");
        assertThat(good("network inspect --pretty tiny"))
                .contains("Service:\tweb  (no free address for a virtual IP: its name resolves to its tasks)");

        good("service update --update-monitor 1ms --endpoint-mode dnsrr web");
        Await.until(
                "the service has no virtual IP",
                LIMIT,
                () -> !good("service inspect web").contains("VirtualIPs"));
    }

    @Test
    void aFileThatTakesTheSubnetOfAnotherNetworkIsRefusedWithItsName() throws Exception {
        good("network create --subnet 10.70.0.0/24 front");
        var file = Files.writeString(directory.resolve("own.yml"), """
                services:
                  web:
                    image: proxy:1
                networks:
                  default:
                    ipam:
                      config: [{ subnet: 10.70.0.0/16 }]
                """);
        assertThat(refused("deploy -c " + file + " demo"))
                .contains("network \"demo_default\": subnet 10.70.0.0/16 overlaps network \"front\" (10.70.0.0/24)");
    }

    @Test
    void onlyWhatNothingNeedsIsPruned() throws Exception {
        good("network create edge");
        good("network create --label keep idle");
        good("network create unused");
        good("deploy -c " + proxy() + " proxy");
        assertThat(good("network ls -f dangling=true --format {{.Name}}")).isEqualTo("idle\nunused\n");
        assertThat(good("network prune")).endsWith("Are you sure you want to continue? [y/N] ");
        assertThat(good("network prune -f --filter UNTIL=1")).isEmpty();
        assertThat(good("network prune -f --filter until=1 --filter until=9999999999"))
                .isEmpty();
        assertThat(good("network prune -f --filter label!=keep")).isEqualTo("Deleted Networks:\nunused\n\n");
        assertThat(good("network prune -f")).isEqualTo("Deleted Networks:\nidle\n\n");
        assertThat(good("network prune -f")).isEmpty();
        assertThat(good("network ls --format {{.Name}}")).isEqualTo("edge\n");
    }

    @Test
    void aNetworkIsEncryptedByDockersOption() {
        good("network create --opt encrypted secret");

        assertThat(good("network inspect --format {{.Options}} secret")).contains("encrypted");
    }

    @Test
    void whatCannotBeHadIsRefusedWithTheReason() {
        good("network create edge");
        assertThat(refused("network create edge")).isEqualTo("network with name edge already exists\n");
        assertThat(refused("network create bridge"))
                .isEqualTo("operation is not permitted on predefined bridge network\n");
        assertThat(refused("network create -d bridge a")).contains("docker network create");
        assertThat(refused("network create --ipv4=false a")).contains("always have IPv4 addresses");
        assertThat(refused("network create --subnet fd00:1::/64 a")).contains("--subnet fd00:1::/64 requires --ipv6");
        assertThat(refused("network create --ipv6 --subnet fd00:1::/112 a")).contains("is too small");
        assertThat(refused("network create a.b")).isEqualTo("name must be valid as a DNS name component\n");
        assertThat(refused("network rm egde"))
                .isEqualTo(ProcessRun.CLUSTER_LINE + "network egde not found; did you mean \"edge\"?\n");
        assertThat(good("network rm --force nosuch")).isEmpty();
        var missing = run("network inspect nosuch");
        assertThat(missing.code()).isEqualTo(1);
        assertThat(missing.out()).isEqualTo("[]\n");
        assertThat(missing.err()).isEqualTo("network nosuch not found\n");
        assertThat(refused("network inspect bridge")).contains("run 'docker network inspect bridge' on that host");
        assertThat(refused("network connect --alias web edge c1"))
                .contains("stackctl service update --network-add edge SERVICE");
    }

    @Test
    void aNetworkMayHaveIpv6AddressesAsWell() {
        good("network create --ipv6 --subnet fd00:1:2:3::/64 --subnet 10.70.0.0/24 both");
        good("network create --ipv6 any");
        good("network create plain");
        assertThat(good("network ls --format {{.Name}}={{.IPv6}}")).contains("any=true", "both=true", "plain=false");
        assertThat(
                        good(
                                "network inspect -f {{.EnableIPv6}}{{range(.IPAM.Config)}}|{{.Subnet}}|{{.Gateway}}{{end}} both"))
                .isEqualTo("true|10.70.0.0/24|10.70.0.1|fd00:1:2:3::/64|fd00:1:2:3::a46:1\n");
        assertThat(good("network inspect --pretty any")).containsPattern("IPv6 subnet:\\s+fd[0-9a-f:]+::/64\n");
    }

    @Test
    void aNetworkOfAStackGoesWithTheStack() throws Exception {
        var file = Files.writeString(
                directory.resolve("own.yml"),
                "services: {web: {image: 'proxy:1', networks: [back]}}\nnetworks: {back: {}}\n");
        good("deploy -d -c " + file + " demo");
        assertThat(good("network ls -f label=com.docker.stack.namespace=demo --format {{.Name}}"))
                .isEqualTo("demo_back\n");
        good("service rm demo_web");
        assertThat(refused("network rm demo_back"))
                .contains("belongs to stack \"demo\" and is needed by its revision 1");
        assertThat(good("network prune -f")).isEmpty();
    }
}
