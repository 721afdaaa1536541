package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Fabric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Pebble, the test server of Let's Encrypt, on a lab's network. It ends with the lab.
 *
 * @param certificate what a client must trust to connect to the server
 * @param root the root of the certificates that it issues
 */
record AcmeServer(Path certificate, Path root) {
    static final String DIRECTORY = "https://" + Fabric.OUTSIDE + ":14000/dir";

    /** {@code address} is where the server sends its challenges, whatever the domain. */
    static AcmeServer start(Fabric fabric, Path directory, String address) throws IOException {
        var server = new AcmeServer(directory.resolve("pebble.pem"), directory.resolve("root.pem"));
        var key = directory.resolve("pebble.key");
        Commands.require(List.of(
                Commands.path("openssl", "openssl"),
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-days",
                "2",
                "-subj",
                "/CN=pebble",
                "-addext",
                "subjectAltName=IP:" + Fabric.OUTSIDE,
                "-keyout",
                key.toString(),
                "-out",
                server.certificate.toString()));
        var config = Files.writeString(
                directory.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "%s:14000", "managementListenAddress": "%1$s:15000",
                            "certificate": "%s", "privateKey": "%s", "httpPort": 80, "tlsPort": 443}}
                """.formatted(Fabric.OUTSIDE, server.certificate, key));
        fabric.startOutside(
                "exec %s -dns01 127.0.0.1:8053 -management 127.0.0.1:8055 -defaultIPv4 %s -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 ''"
                        .formatted(Commands.path("pebble-challtestsrv", "pebble"), address));
        // By default, Pebble delays validations and rejects some nonces at random.
        fabric.startOutside("PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 exec %s -config %s -dnsserver 127.0.0.1:8053"
                .formatted(Commands.path("pebble", "pebble"), config));
        var fetch = "%s -sf --noproxy '*' -m 5 --cacert %s -o %s https://%s:15000/roots/0 && echo fetched"
                .formatted(Commands.path("curl", "curl"), server.certificate, server.root, Fabric.OUTSIDE);
        Await.until(
                "Pebble responds", LabCluster.LIMIT, () -> fabric.outside(fetch).contains("fetched"));
        return server;
    }
}
