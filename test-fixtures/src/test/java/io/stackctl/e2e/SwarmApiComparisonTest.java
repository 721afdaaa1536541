package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.lab.Lab;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the same requests to a real swarm on one host and to stackctl on another, and reports every difference. */
@Tag("cluster")
class SwarmApiComparisonTest {
    /** Our results in the scenarios that differ from Docker 20.10 on purpose. docs/reference/docker-api.md describes each. */
    private static final Map<String, String> DOCUMENTED = Map.ofEntries(
            Map.entry("name of a job's container", "/job.1.ID"),
            Map.entry("job/logs?stdout=1", "out: open<LF>"),
            Map.entry("container/DNSConfig={'Nameservers':['name']}", "400"),
            Map.entry("container/Privileges={'SELinuxContext':{'Disable':true}}", "400"),
            Map.entry("container/Mounts=[{'Type':'tmpfs','Target':'a'}]", "400"),
            Map.entry("EndpointSpec/Ports=[{'TargetPort':70000}]", "400"),
            Map.entry("container/Secrets=[{'SecretID':'absent','SecretName':'key','File':{'Name':'a'}}]", "201"),
            Map.entry("container/Secrets=[{'SecretName':'key','File':{'Name':'a'}}]", "201"),
            Map.entry("task/Networks=[{'Target':'ingress'}]", "201"),
            Map.entry("Mode={'ReplicatedJob':{}} & UpdateConfig={'Parallelism':1}", "201"),
            Map.entry("/networks? {'type':['other']}", "400"),
            Map.entry("task/Placement/Constraints=['1==a']", "400"),
            Map.entry("task/Placement/Constraints=['node.role==']", "400"),
            Map.entry("task/Networks=[{'Target':'absent'}]", "400"),
            Map.entry("update task/Networks=[{'Target':'absent'}]", "400"));

    @Test
    void theSocketRespondsAsSwarmModeDoes() {
        // Without the default flags, because swarm mode refuses live-restore.
        try (var hosts = new LabCluster(Lab.start(2, List.of()), 1)) {
            var inSwarmMode = CompletableFuture.supplyAsync(() -> run(startSwarm(hosts.member(2))));
            var ours = run(startCluster(hosts.member(1)));
            var swarm = inSwarmMode.join();

            assertThat(ours).containsOnlyKeys(swarm.keySet());
            assertThat(ours.keySet()).containsAll(DOCUMENTED.keySet());
            SoftAssertions.assertSoftly(softly -> swarm.forEach((scenario, expected) -> {
                var actual = ours.getOrDefault(scenario, expected);
                var value = softly.assertThat(actual.value())
                        .as("%s (swarm: %s; stackctl: %s)", scenario, expected.message(), actual.message());
                value.isEqualTo(DOCUMENTED.getOrDefault(scenario, expected.value()));
                if (DOCUMENTED.containsKey(scenario)) {
                    value.isNotEqualTo(expected.value());
                }
            }));
        }
    }

    private static Path startSwarm(Member member) {
        var socket = Path.of(URI.create(member.host().engine().address()).getPath());
        new DockerTool(socket, member.host().directory())
                .good("swarm", "init", "--advertise-addr", member.host().address());
        return socket;
    }

    private static Path startCluster(Member member) {
        member.startDaemon();
        member.awaitDaemon();
        member.good("swarm", "init", "--advertise-addr", member.address());
        return member.socket().resolveSibling("docker.sock");
    }

    private static Map<String, ApiTranscript.Outcome> run(Path socket) {
        var api = new ApiTranscript(socket);
        new TaskScenarios(api).run();
        new ValidationScenarios(api).run();
        return api.outcomes();
    }
}
