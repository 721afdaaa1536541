package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The stack in {@code samples/traefik} gives Traefik what it needs. A shell stands in for Traefik and performs its
 * steps: it finds the labels, looks up the virtual IP and forwards a request.
 */
@Tag("cluster")
class TraefikSampleTest {
    private static final Path SAMPLE = Path.of("..", "samples", "traefik", "docker-compose.yml");

    private LabCluster cluster;
    private Member manager;

    @BeforeEach
    void start() throws IOException {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        for (var member : cluster.members()) {
            var engine = member.host().engine().address();
            make(engine, "traefik:v3.7.1", "sleep 100000");
            make(engine, "traefik/whoami:v1.11", "hostname > /index.html; exec busybox httpd -f -p 80 -h /");
        }
        cluster.awaitWhole();
    }

    /**
     * Builds an image from this host's shell and Docker CLI with their libraries. It runs {@code line} and ignores its
     * arguments.
     */
    private static void make(String engine, String image, String line) {
        var busybox = Commands.path("busybox", "busybox-static");
        var docker = Commands.path("docker", "docker.io");
        var lines = """
                folder=$(mktemp -d)
                trap 'rm -rf "$folder"' EXIT
                mkdir -p "$folder/bin"
                cp --dereference %1$s "$folder/bin/busybox"
                cp --dereference %2$s "$folder/bin/docker"
                ln -s busybox "$folder/bin/sh"
                { ldd %2$s || true; } | grep -o '/[^ ]*' | while read -r library; do cp --dereference --parents "$library" "$folder"; done
                tar --create --directory "$folder" . |
                  %2$s -H %3$s import --change 'ENTRYPOINT ["/bin/sh", "-c", "%5$s"]' --change 'ENV PATH=/bin' - %4$s
                """.formatted(busybox, docker, engine, image, line);
        Commands.require(List.of("/bin/sh", "-ec", lines));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String inTraefik(String line) {
        return manager.good("exec", "traefik_traefik", "/bin/sh", "-c", line).strip();
    }

    @Test
    void traefikFindsWhoamiOnWhicheverHostItIs() throws IOException {
        var _ = manager.good("network", "create", "--driver", "overlay", "traefik-public");
        var file = manager.write("docker-compose.yml", Files.readString(SAMPLE));
        var _ = manager.good("deploy", "--resolve-image", "never", "-c", file.toString(), "traefik");

        var tool = "docker -H unix:///var/run/docker.sock ";
        assertThat(inTraefik(tool + "service ls -q --filter label=traefik.enable=true")
                        .lines())
                .hasSize(1);
        var rule = "{{index .Spec.Labels \"traefik.http.routers.whoami.rule\"}}";
        assertThat(inTraefik(tool + "service inspect traefik_whoami --format '" + rule + "'"))
                .isEqualTo("Host(`whoami.example.com`)");

        var addresses = "{{range .Endpoint.VirtualIPs}}{{println .Addr}}{{end}}";
        var address = inTraefik(tool + "service inspect traefik_whoami --format '" + addresses + "'")
                .replaceFirst("/\\d+$", "");
        Await.until(
                "requests reach both tasks",
                LabCluster.LIMIT,
                () -> inTraefik("for i in 1 2 3 4; do busybox wget -q -O - http://" + address + "/; done")
                                .lines()
                                .distinct()
                                .count()
                        == 2);
    }
}
