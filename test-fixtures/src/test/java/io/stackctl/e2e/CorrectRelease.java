package io.stackctl.e2e;

import io.stackctl.e2e.NodeJsSite.Deploy;
import io.stackctl.fixtures.Await;
import io.stackctl.rollout.Thresholds;
import java.time.Duration;

/** Releases from {@code v1} to {@code v2} that cut off no client, and must therefore converge. */
enum CorrectRelease {
    /** Only the code behind the proxy changes. */
    ORDINARY {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      proxy: {<<: *image, command: "proxy 80 app:3000", ports: ["8001:80"], depends_on: [app]}
                      app:
                        <<: *image
                        command: app %s 0.0.0.0:3000
                        deploy: {replicas: 2, update_config: {order: start-first, monitor: 1s}}
                    """;
            site.deployed("ordinary", compose.formatted("v1"));
            site.awaitAnswer(8001, "v1");
            return answering(site, 8001, site.deploy("ordinary", compose.formatted("v2")));
        }
    },

    /** Someone has opened the published inspector of the old task. */
    AFTER_DEBUGGING {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      proxy: {<<: *image, command: "proxy 80 app:3000", ports: ["8002:80"], depends_on: [app]}
                      app:
                        <<: *image
                        command: app %s 0.0.0.0:3000
                        ports: ["8003:3000", "8004:9229"]
                        healthcheck: {test: "wget -qO- http://127.0.0.1:3000/", interval: 2s, start_period: 1m}
                        x-progress-deadline: 30s
                        deploy: {update_config: {order: start-first, monitor: 1s}}
                    """;
            site.deployed("debugged", compose.formatted("v1"));
            site.awaitAnswer(8002, "v1");
            // A port that opens earlier is part of the program's start.
            awaitFurtherUptime(site, 8002, Thresholds.LISTEN_WAIT.plusSeconds(1));
            // The init process forwards the signal to Node.js.
            site.manager().good("exec", "debugged_app", "--", "sh", "-c", "kill -USR1 1");
            Await.until(
                    "the inspector answers",
                    LabCluster.LIMIT,
                    () -> site.get(8004, "/json/version").contains("node.js"));
            awaitObservation(site, 8002);
            return answering(site, 8002, site.deploy("debugged", compose.formatted("v2")));
        }
    },

    /** The application publishes the port on which nginx listens in its network namespace, and both change it. */
    SIDECAR_PORT {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      app:
                        <<: *image
                        command: app %s 127.0.0.1:3000
                        ports: ["8005:%2$d"]
                        x-progress-deadline: 60s
                      proxy: {<<: *image, command: "proxy %2$d 127.0.0.1:3000", network_mode: "service:app"}
                    """;
            site.deployed("sidecar", compose.formatted("v1", 8080), "--project");
            site.awaitAnswer(8005, "v1");
            return answering(site, 8005, site.deploy("sidecar", compose.formatted("v2", 8090), "--project"));
        }
    },

    /** The owner keeps its task and only publishes another port, on which its new sidecar listens after a slow start. */
    SLOW_SIDECAR_PORT {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      owner: {<<: *image, command: sleep 1d, ports: ["8008:%2$d"], x-progress-deadline: 60s}
                      app:
                        <<: *image
                        command: sh -c 'sleep 5; exec app %1$s 0.0.0.0:%2$d'
                        network_mode: service:owner
                    """;
            site.deployed("slow", compose.formatted("v1", 8080), "--project");
            site.awaitAnswer(8008, "v1");
            awaitObservation(site, 8008);
            return answering(site, 8008, site.deploy("slow", compose.formatted("v2", 8090), "--project"));
        }
    },

    /** The three replicas of a worker no longer serve metrics on port 9100. */
    DROPPED_METRICS {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      proxy: {<<: *image, command: "proxy 80 worker:9100", ports: ["8006:80"], depends_on: [worker]}
                      worker:
                        <<: *image
                        command: app %s
                        x-progress-deadline: %ds
                        deploy: {replicas: 3, update_config: {order: start-first, monitor: 1s}}
                    """;
            long deadline = PORT_WAIT.multipliedBy(4).toSeconds();
            site.deployed("metrics", compose.formatted("v1 0.0.0.0:9100", deadline));
            site.awaitAnswer(8006, "v1");
            return site.deploy("metrics", compose.formatted("v2", deadline));
        }
    },

    /** The worker node loses power just before a global service is updated, and stays off. */
    LOST_NODE {
        @Override
        Deploy runOn(NodeJsSite site) {
            var compose = """
                    services:
                      proxy:
                        <<: *image
                        command: proxy 80 app:3000
                        ports: ["8007:80"]
                        depends_on: [app]
                        deploy: {placement: {constraints: [node.role==manager]}}
                      app:
                        <<: *image
                        command: app %s 0.0.0.0:3000
                        x-progress-deadline: 25s
                        deploy: {mode: global, update_config: {parallelism: 0, monitor: 1s}}
                    """;
            site.deployed("global", compose.formatted("v1"));
            site.awaitAnswer(8007, "v1");
            site.cluster().member(2).host().powerOff();
            return answering(site, 8007, site.deploy("global", compose.formatted("v2")));
        }
    };

    /** How long {@link #DROPPED_METRICS} may wait for the port, which is a quarter of its progress deadline. */
    static final Duration PORT_WAIT = Duration.ofSeconds(15);

    /** Deploys the first version, and returns the deploy of the second. */
    abstract Deploy runOn(NodeJsSite site);

    /** No command shows the observed ports. In a task's first minute, the agent looks for a closed one every few seconds. */
    private static void awaitObservation(NodeJsSite site, int port) {
        awaitFurtherUptime(site, port, Duration.ofSeconds(6));
    }

    private static void awaitFurtherUptime(NodeJsSite site, int port, Duration time) {
        long end = Long.parseLong(site.get(port, "/uptime")) + time.toSeconds();
        Await.until(
                "the application has run for " + end + " s",
                LabCluster.LIMIT,
                () -> Long.parseLong(site.get(port, "/uptime")) >= end);
    }

    /** Checks that clients get the new version if the deploy says that it has converged. */
    private static Deploy answering(NodeJsSite site, int port, Deploy deploy) {
        if (deploy.converged()) {
            site.awaitAnswer(port, "v2");
        }
        return deploy;
    }
}
