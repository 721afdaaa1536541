package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.docker.ResolverDefaults;
import io.stackctl.spec.ContainerDns;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerDefinitionsTest {
    private static String resolvConf(
            List<String> search, List<String> ofService, ResolverDefaults defaults, boolean internal) {
        var nodeState = NodeStateBuilder.nodeState(new NodeId("node-1"), 1)
                .network("shop", "10.1.0.0/24", internal)
                .build();
        var dns = new ContainerDns(
                ContainerDns.DEFAULT.hostname(),
                ContainerDns.DEFAULT.domain(),
                ContainerDns.DEFAULT.hosts(),
                ContainerDns.DEFAULT.servers(),
                search,
                ofService);
        var assignment = task("t1").on("shop", "10.1.0.5").dns(dns).build();
        return ContainerDefinitions.resolvConf(
                        assignment, List.copyOf(nodeState.networks().values()), defaults)
                .orElseThrow();
    }

    private static String options(List<String> ofService) {
        return resolvConf(List.of(), ofService, ResolverDefaults.NONE, false)
                .lines()
                .filter(line -> line.startsWith("options "))
                .findFirst()
                .orElseThrow();
    }

    /**
     * DNS is unavailable while the daemon restarts, so a resolver that gives up after two attempts would fail a
     * request.
     */
    @Test
    void aResolverQueriesOftenUnlessTheServiceSpecifiesHowOften() {
        assertThat(options(List.of())).isEqualTo("options ndots:0 attempts:5");
        assertThat(options(List.of("attempts:1", "edns0"))).isEqualTo("options ndots:0 attempts:1 edns0");
    }

    @Test
    void whatAServiceLeavesOutIsTheHosts() {
        var host = new ResolverDefaults(List.of("corp.test"), List.of("edns0"));
        assertThat(resolvConf(List.of(), List.of("rotate"), host, false))
                .endsWith("\nsearch corp.test\noptions ndots:0 attempts:5 rotate\n");
        assertThat(resolvConf(List.of("shop.test"), List.of(), host, false))
                .endsWith("\nsearch shop.test\noptions ndots:0 attempts:5 edns0\n");
        assertThat(resolvConf(List.of("."), List.of(), host, false)).doesNotContain("search");
        assertThat(resolvConf(List.of(), List.of(), host, true)).doesNotContain("search");
    }

    @Test
    void namesOfServicesAreQueriedFirstWhateverTheHostReports() {
        var host = new ResolverDefaults(
                List.of("corp.test"), List.of("ndots:5", "no-tld-query", "attempts:1", "timeout:2"));
        assertThat(resolvConf(List.of(), List.of(), host, false)).endsWith("options ndots:0 attempts:5 timeout:2\n");
        assertThat(resolvConf(List.of(), List.of("ndots:2"), host, false)).endsWith("options attempts:5 ndots:2\n");
    }
}
