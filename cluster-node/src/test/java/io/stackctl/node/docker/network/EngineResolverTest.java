package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.ResolverDefaults;
import io.stackctl.node.docker.container.ContainerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineResolverTest {
    private final Path root;
    private final EngineResolver resolver;

    EngineResolverTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.resolver = new EngineResolver(root);
        Files.createDirectories(root.resolve("var/lib/docker"));
        Files.createDirectories(root.resolve("etc/docker"));
        write(
                "etc/resolv.conf",
                "domain old.test\nsearch a.test\tb.test # ours\n;search c.test\n\noptions edns0\noptions rotate\n");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(root.resolve(file), text);
    }

    private void engine(int pid, Path itsRoot, String arguments) throws IOException {
        var directory = Files.createDirectories(root.resolve("proc/" + pid));
        Files.writeString(directory.resolve("comm"), "dockerd\n");
        Files.writeString(directory.resolve("cmdline"), ("dockerd " + arguments + " ").replace(' ', '\0'));
        Files.createSymbolicLink(directory.resolve("root"), itsRoot);
    }

    private List<String> servers(String dataRoot) {
        resolver.refresh(ContainerRequest.object()
                .put("DockerRootDir", root.resolve(dataRoot).toString()));
        return resolver.servers().stream().map(InetAddress::getHostAddress).toList();
    }

    @Test
    void whatTheEngineLeavesOutIsTheHosts() throws IOException {
        write("etc/docker/daemon.json", "{\"dns\": [\"192.0.2.1\", \"none\"], \"dns-opts\": [\"timeout:1\"]}");
        engine(7, root, "-H fd://");
        assertThat(servers("var/lib/docker")).containsExactly("192.0.2.1");
        assertThat(resolver.defaults())
                .isEqualTo(new ResolverDefaults(List.of("a.test", "b.test"), List.of("timeout:1")));
    }

    @Test
    void flagsCountAndMayNameAnotherFile() throws IOException {
        Files.createDirectories(root.resolve("data"));
        write("other.json", "{\"data-root\": \"/data\", \"dns-search\": [\"engine.test\"]}");
        engine(7, root, "--config-file=/other.json --dns 192.0.2.1 --dns=192.0.2.2,192.0.2.3");
        assertThat(servers("data/1000.1000")).containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.3");
        assertThat(resolver.defaults())
                .isEqualTo(new ResolverDefaults(List.of("engine.test"), List.of("edns0", "rotate")));
    }

    @Test
    void onlyARunningEngineWithIptablesManagesTheFirewall() throws IOException {
        assertThat(managesFirewall(7, "-H fd://")).isTrue();
        assertThat(resolver.managesFirewall()).as("after it has exited").isFalse();
        assertThat(managesFirewall(8, "--iptables=false")).isFalse();
        assertThat(managesFirewall(
                        10, "--default-network-opt bridge=com.docker.network.bridge.gateway_mode_ipv4=routed"))
                .isFalse();
        write("etc/docker/daemon.json", "{\"iptables\": false}");
        assertThat(managesFirewall(9, "-H fd://")).isFalse();
    }

    private boolean managesFirewall(int pid, String arguments) throws IOException {
        engine(pid, root, arguments);
        var _ = servers("var/lib/docker");
        boolean manages = resolver.managesFirewall();
        Files.delete(root.resolve("proc/" + pid + "/comm"));
        return manages;
    }

    @Test
    void anEngineInAContainerHasNoInfluence() throws IOException {
        Files.createDirectories(root.resolve("inner/var/lib/docker"));
        engine(7, root.resolve("inner"), "--dns 192.0.2.1");
        assertThat(servers("var/lib/docker")).isEmpty();
    }

    @Test
    void settingsStayUntilTheEngineIsBackWithOthers() throws IOException {
        write("etc/docker/daemon.json", "{ half written");
        engine(7, root, "--dns 192.0.2.1");
        assertThat(servers("var/lib/docker")).containsExactly("192.0.2.1");
        Files.delete(root.resolve("proc/7/comm"));
        assertThat(servers("var/lib/docker")).containsExactly("192.0.2.1");
        engine(8, root, "--dns 192.0.2.2");
        assertThat(servers("var/lib/docker")).containsExactly("192.0.2.2");
    }
}
