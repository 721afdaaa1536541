package io.stackctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** A cluster that has an image with Node.js and nginx, and a client outside that cluster. */
record NodeJsSite(LabCluster cluster) implements AutoCloseable {
    static final String IMAGE = "test/node-nginx:1";

    private static final int TIMEOUT_MILLIS = 10_000;

    /**
     * The image has two commands. {@code app RELEASE [HOST:PORT]} answers with the name of its release, and
     * {@code proxy PORT HOST:PORT} forwards to a name that it resolves only once.
     */
    private static final String FILES = """
            # Debian's Node.js loads some of its built-in modules from files.
            for module in acorn acorn-walk cjs-module-lexer minimatch undici; do
              [ ! -e /usr/share/nodejs/$module ] || cp -rL --parents /usr/share/nodejs/$module /image
            done
            mkdir -p /image/var/log/nginx /image/var/lib/nginx /image/run
            cat > /image/bin/app <<'APP'
            #!/bin/node --inspect-port=0.0.0.0:9229
            const [release, address] = process.argv.slice(2);
            const answer = (request, response) =>
              response.end(request.url === '/uptime' ? String(Math.floor(process.uptime())) : release);
            if (address) {
              const [host, port] = address.split(':');
              require('http').createServer(answer).listen(Number(port), host);
            }
            setInterval(() => {}, 1000);
            APP
            cat > /image/bin/proxy <<'PROXY'
            #!/bin/sh
            echo "daemon off; user root; events {} http { access_log off; server { listen $1; location / { proxy_pass http://$2; } } }" > /tmp/nginx.conf
            exec nginx -e stderr -c /tmp/nginx.conf
            PROXY
            chmod +x /image/bin/app /image/bin/proxy
            """;

    /** What a deploy printed, and how long it took. */
    record Deploy(CliRun run, Duration took) {
        boolean converged() {
            return run.code() == 0;
        }

        @Override
        public String toString() {
            return "after " + took.toSeconds() + " s, " + run.all();
        }
    }

    void loadImage() {
        DebianImage.load(
                cluster.lab(),
                IMAGE,
                PackageLayer.with("nodejs", "nginx"),
                FILES,
                List.of("/usr/bin/node", "/usr/sbin/nginx"));
    }

    Member manager() {
        return cluster.member(1);
    }

    /** Deploys services that can merge the anchor {@code *image}. */
    Deploy deploy(String stack, String compose, String... options) {
        var file = manager().write(stack + ".yml", """
                x-image: &image {image: "%s", pull_policy: never, init: true, x-drain: 0s}
                """.formatted(IMAGE) + compose);
        var command = new ArrayList<>(List.of("deploy", "--resolve-image", "never", "--timeout", "5m"));
        command.addAll(List.of(options));
        command.addAll(List.of("-c", file.toString(), stack));
        long start = System.nanoTime();
        CliRun run = manager().run(command.toArray(String[]::new));
        return new Deploy(run, Duration.ofNanos(System.nanoTime() - start));
    }

    Deploy deployed(String stack, String compose, String... options) {
        Deploy deploy = deploy(stack, compose, options);
        assertThat(deploy.converged()).as("%s: %s", stack, deploy).isTrue();
        return deploy;
    }

    /** Returns the body of the response from a published port, or a description of the failure. */
    String get(int port, String path) {
        var answer = new AtomicReference<>("");
        NetworkThread.run(cluster.lab().fabric().network(), () -> answer.set(request(port, path)));
        return answer.get();
    }

    void awaitAnswer(int port, String expected) {
        Await.until(
                "port " + port + " answers with " + expected,
                LabCluster.LIMIT,
                () -> get(port, "/").contains(expected));
    }

    private String request(int port, String path) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(manager().host().address(), port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
            return body(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
        } catch (IOException | UncheckedIOException e) {
            return e.toString();
        }
    }

    /** Returns the first two lines of the body. The inspector keeps the connection open, so its end cannot be awaited. */
    private static String body(BufferedReader response) {
        return response.lines()
                .dropWhile(header -> !header.isEmpty())
                .skip(1)
                .limit(2)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
