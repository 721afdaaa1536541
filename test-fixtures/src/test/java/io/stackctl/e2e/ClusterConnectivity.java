package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A service that every node queries over every network path: by service name, by task address and by each node's
 * published port.
 */
final class ClusterConnectivity {
    private static final String STACK = """
            services:
              web:
                image: IMAGE
                ports: ["8080:80"]
                deploy: {replicas: 3, update_config: {monitor: 1s}}
              client:
                image: IMAGE
                stop_grace_period: 1s
                deploy: {mode: global, update_config: {monitor: 1s}}
                command:
                  - sh
                  - -c
                  - |
                    ask() { echo "$$1:$$2 $$(printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 2 $$1 $$2 | tail -n 1)"; }
                    while sleep 0.5; do
                      for task in web $$(nslookup tasks.web | sed -n 's/^Address: //p'); do ask $$task 80; done
                      for host in HOSTS; do ask $$host 8080; done
                    done
            """;
    private static final Duration LAST = Duration.ofSeconds(8);

    private final LabCluster cluster;

    ClusterConnectivity(LabCluster cluster) {
        this.cluster = cluster;
    }

    void deploy(Member requested) {
        place(requested);
        await(requested);
    }

    /** Deploys without requiring connectivity between the nodes. */
    void place(Member requested) {
        cluster.deployed(
                requested,
                "demo",
                STACK.replace("IMAGE", TestImages.ECHO)
                        .replace(
                                "HOSTS",
                                cluster.members().stream()
                                        .map(member -> member.host().address())
                                        .collect(Collectors.joining(" "))));
    }

    /** Waits until, in the recent client output, every path reached a running task and every task was reached. */
    void await(Member requested) {
        var begun = Instant.now();
        var paths = cluster.members().stream()
                .map(member -> member.host().address() + ":8080")
                .collect(Collectors.toCollection(TreeSet::new));
        paths.add("web:80");
        Await.until("every name and port routes to running tasks", LabCluster.LIMIT, () -> {
            var running = running();
            var last = Instant.now().minus(LAST);
            var since = last.isAfter(begun) ? last : begun;
            var output = requested
                    .run("service", "logs", "--raw", "--since", since.toString(), "demo_client")
                    .out()
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .toList();
            return running.size() == 3
                    && output.stream().allMatch(words -> words.length == 2 && running.contains(words[1]))
                    && output.stream().map(words -> words[0]).toList().containsAll(paths)
                    && output.stream().map(words -> words[1]).toList().containsAll(running);
        });
    }

    /** The containers' host names. */
    private Set<String> running() {
        return cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .filter(container -> container.getLabels().containsValue("demo_web"))
                .map(container -> container.getId().substring(0, 12))
                .collect(Collectors.toSet());
    }
}
