package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real programs that find each other by name, on two nodes. */
@Tag("cluster")
class ClusterDnsTest {
    private static final String IMAGE = "test/debian:1";

    private static LabCluster cluster;
    private static Member manager;

    @BeforeAll
    static void found() {
        var packages = PackageLayer.with("etcd-server", "etcd-client", "nginx");
        // With ndots, an engine does not forward single-label names unless the container has options of its own.
        cluster = LabCluster.found(
                Lab.start(2, List.of("--live-restore", "--dns", "127.0.0.1", "--dns-opt", "ndots:5")), 1);
        manager = cluster.member(1);
        DebianImage.load(cluster.lab(), IMAGE, packages, "/usr/bin/etcd", "/usr/bin/etcdctl", "/usr/sbin/nginx");
    }

    @AfterEach
    void empty() {
        cluster.restore();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nginxResolvesARemoteServiceAtTheEmbeddedResolver(boolean internal) {
        // The manual's remedy for an engine that forwards no query of a container with only internal networks.
        String networks = internal && !forwardsWithinInternalNetworks() ? "default, outside" : "default";
        manager.write("nginx.conf", """
user root;
daemon off;
pid /tmp/nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path /tmp; proxy_temp_path /tmp; fastcgi_temp_path /tmp; uwsgi_temp_path /tmp; scgi_temp_path /tmp;
  resolver 127.0.0.11 valid=1s;
  server {
    listen 80;
    location ~ ^/(?<name>.+)$ { proxy_pass http://$name/; }
  }
}
""");
        cluster.deployed(manager, "web", """
services:
  proxy:
    image: %s
    command: [/bin/nginx, -e, stderr, -c, /nginx.conf]
    configs: [{source: nginx, target: /nginx.conf}]
    networks: [%s]
    deploy: {placement: {constraints: [node.hostname == host1]}}
  app:
    image: %s
    hostname: backend
    deploy: {placement: {constraints: [node.hostname == host2]}}
configs:
  nginx: {file: nginx.conf}
networks:
  default: {internal: %s}
  outside: {}
""".formatted(IMAGE, networks, TestImages.ECHO, internal));

        assertThat(LabTask.of(manager, "web_proxy")
                        .query("proxy/app?", "proxy/tasks.app?", "proxy/backend?", "proxy/app.web_default?"))
                .hasSize(4)
                .containsOnly("backend");
    }

    /** The fix for CVE-2024-29018 broke that, also where a distribution backported it, and Docker Engine 26.1.3 repaired it. */
    private static boolean forwardsWithinInternalNetworks() {
        String version = manager.host().engine().client().versionCmd().exec().getVersion();
        return Integer.parseInt(version.substring(0, version.indexOf('.'))) >= 26;
    }

    @Test
    void etcdMembersThatAreServicesElectALeader() {
        var services = new StringBuilder("services:\n");
        for (var name : List.of("etcd1", "etcd2", "etcd3")) {
            services.append(etcd(name, "NAME=" + name, "replicas: 1"));
        }
        cluster.deployed(manager, "kv", services.toString());

        assertReplicates();
    }

    @Test
    void etcdMembersThatAreReplicasElectALeader() {
        cluster.deployed(
                manager,
                "kv",
                "services:\n" + etcd("etcd", "NAME=etcd{{.Task.Slot}}", "replicas: 3")
                        + "    hostname: \"etcd{{.Task.Slot}}\"\n");

        assertReplicates();
    }

    /** The health check needs a quorum, so no member is healthy before two have met. */
    private static String etcd(String service, String name, String replicas) {
        return """
  %s:
    image: %s
    environment: ["%s"]
    command:
      - /bin/sh
      - -c
      - >-
        exec etcd --name $$NAME --data-dir /tmp/etcd
        --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$$NAME:2380
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$$NAME:2379
        --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
    healthcheck: {test: [CMD, etcdctl, endpoint, health], interval: 2s, start_period: 90s}
    labels: {program: etcd}
    deploy: {%s}
""".formatted(service, IMAGE, name, replicas);
    }

    private static void assertReplicates() {
        assertThat(cluster.runningByHost(manager, "kv"))
                .as("members on both nodes")
                .hasSize(2);
        var member = LabTask.of(manager, "etcd");
        assertThat(member.run("etcdctl --endpoints etcd1:2379 put greeting hello"))
                .containsExactly("OK");
        assertThat(member.run("for n in 2 3; do etcdctl --endpoints etcd$n:2379 get --print-value-only greeting; done"))
                .containsExactly("hello", "hello");
    }

    @Test
    void onlyTheOwnStackReachesTasksThatAreNotHealthy() {
        manager.good("network", "create", "--driver", "overlay", "shared");
        var client = """
networks:
  default: {external: true, name: shared}
services:
  client: {image: "%s", deploy: {placement: {constraints: [node.hostname == host1]}}}
""".formatted(TestImages.ECHO);
        cluster.deployed(manager, "blog", client);
        var file = manager.write("shop.yml", client + """
  db:
    image: %s
    hostname: "db-{{.Node.Hostname}}"
    ports: ["8080:80"]
    healthcheck: {test: [CMD, test, -e, /tmp/well], interval: 1s, start_period: 300s}
    deploy: {mode: global}
""".formatted(TestImages.ECHO));
        manager.good("deploy", "--detach", "-c", file.toString(), "shop");
        Await.until(
                "all containers run",
                LabCluster.LIMIT,
                () -> manager.tasksRunning().size() == 3
                        && cluster.member(2).tasksRunning().size() == 1);
        var own = LabTask.of(manager, "shop_client");
        var unknown = LabTask.of(manager, "blog_client");
        var local = LabTask.of(manager, "shop_db");

        Await.until(
                "the stack reaches both",
                LabCluster.LIMIT,
                () -> own.query("db", "db").containsAll(List.of("db-host1", "db-host2")));
        assertThat(unknown.query("db", "tasks.db", "db-host2", manager.host().address() + ":8080"))
                .containsOnly(LabTask.NOBODY);

        LabTask.of(cluster.member(2), "shop_db").run("touch /tmp/well");
        Await.until(
                "others reach the healthy one",
                LabCluster.LIMIT,
                () -> unknown.query("db").contains("db-host2"));
        assertThat(own.query("db", "db", "tasks.db")).containsOnly("db-host2");
        assertThat(new DnsQueries(local).addresses("tasks.db")).hasSize(2).containsAll(local.addresses());
    }
}
