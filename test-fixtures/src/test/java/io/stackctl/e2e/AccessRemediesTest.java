package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.node.LoopbackIssuer;
import io.stackctl.fixtures.node.WebhookReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice about client certificates, contexts, roles and CI logins. */
@Tag("cluster")
class AccessRemediesTest {
    private static RemedyHost manager;

    /** Has no cluster of its own, and reaches the manager over TCP. */
    private RemedyHost client;

    private final String name = "c" + UUID.randomUUID();

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        manager = new RemedyHost(root, "a");
        manager.init();
    }

    @AfterAll
    static void stop() {
        Stream.ofNullable(manager).forEach(RemedyHost::close);
    }

    @BeforeEach
    void connect(@TempDir Path root) throws IOException {
        client = new RemedyHost(root, "b");
        client.close();
        client.environment.put("STACKCTL_HOST", "tcp://" + manager.daemon.address());
    }

    /** Makes the client use a new certificate file, which does not exist yet. */
    private String nextCertificate() {
        String file = client.path(UUID.randomUUID() + ".pem");
        client.environment.put("STACKCTL_CERTIFICATE", file);
        return file;
    }

    private void replaceCertificate(String problem) {
        String refusal = client.refused("node ls");
        assertThat(refusal).contains(problem);
        manager.follow(refusal, "swarm client create", name, "--role admin -o " + nextCertificate());
        client.good("node ls");
    }

    private String createContext() {
        return "context create prod --host tcp://" + manager.daemon.address() + " --role admin --certificate-from "
                + manager.daemon.host();
    }

    @Test
    void aMissingRevokedDamagedOrOutdatedCertificateIsReplaced() throws IOException {
        replaceCertificate("requires a client certificate");
        manager.good("swarm client rm " + name);
        replaceCertificate("was revoked");
        Files.writeString(Path.of(nextCertificate()), manager.good("swarm ca"));
        replaceCertificate("is not a client certificate");

        manager.good(createContext());
        String rotated = client.good("swarm ca --rotate");
        assertThat(rotated).contains("STACKCTL_CA_DIGEST");
        replaceCertificate("was rotated");
        manager.refused("--context prod node ls");
        manager.follow(rotated, "context update", "NAME -> prod", "ssh://root@MANAGER -> " + manager.daemon.host());
        manager.good("--context prod node ls");
    }

    @Test
    void aRenewedCertificateKeepsItsGrantAndANewOneNeedsARole() {
        String create = "swarm client create " + name;
        assertThat(manager.refused(create + " -o " + nextCertificate())).contains("specify --role");
        assertThat(manager.refused(create + " --docker-certs " + client.path("docker")))
                .contains("specify --role");
        assertThat(client.refused("context create " + name + " --host tcp://" + manager.daemon.address()
                        + " --certificate-from " + manager.daemon.host()))
                .contains("specify --role");
        assertThat(manager.good("swarm client ls")).doesNotContain(name);

        manager.good(create + " --role deploy --stack shop --allow network=proxy -o " + nextCertificate());
        String renewed = nextCertificate();
        assertThat(manager.good(create + " -o " + renewed)).contains("with role deploy for stacks shop");
        assertThat(client.refused("swarm join-token manager")).contains("needs role admin");
        assertThat(manager.good("swarm client ls -o json").split("network=proxy", -1))
                .hasSize(3);
        assertThat(manager.refused(create + " --docker-certs " + client.path("docker")))
                .contains("needs the admin role");

        client.good("context create limited --host tcp://" + manager.daemon.address() + " --certificate " + renewed);
        assertThat(client.good("context update limited --certificate-from " + manager.daemon.host()))
                .contains("with role deploy for stacks shop");

        manager.good(create + " --role view -o " + nextCertificate());
        assertThat(manager.refused(create + " -o " + nextCertificate())).contains("different permissions");
    }

    @Test
    void aRuleThatTrustsEveryBranchIsAHazard() {
        String add = "swarm trust add wide --provider github --repository-id 42 --issuer http://127.0.0.1:1 --role ";
        for (String wide : List.of(
                "admin",
                "admin --ref refs/*",
                "admin --ref refs/heads/*",
                "admin --environment prod",
                "deploy --stack shop",
                "deploy --stack *",
                "deploy --stack pr-* --stack shop")) {
            assertThat(manager.refused(add + wide)).contains("--accept expose:trust/wide");
        }
        for (String intended : List.of(
                "admin --accept expose:trust/wide",
                "admin --ref refs/heads/main",
                "admin --ref refs/tags/*",
                "deploy --stack pr-*",
                "deploy --stack shop --accept expose:trust/wide",
                "deploy --stack shop --ref refs/heads/*",
                "deploy --stack shop --environment prod",
                "view --stack shop")) {
            manager.good(add + intended);
            manager.good("swarm trust rm wide");
        }
    }

    @Test
    void theDeployRoleDeletesOnlyTheVolumesThatAnAdminHasAllowed(@TempDir Path root) throws Exception {
        try (var host = new RemedyHost(root, "a")) {
            host.init();
            for (String stack : List.of("pr-7", "shop", "pr-other")) {
                host.volumes.write(stack + "_data", "rows");
                host.good(host.deployment(
                        stack, "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
            }
            host.good(host.deployment("pr-8", "services: {web: {<<: *app}}"));
            client.environment.put("STACKCTL_HOST", "tcp://" + host.daemon.address());
            String grant = " --role deploy --stack shop --stack pr-7 --stack pr-8";
            host.good("swarm client create ci" + grant + " -o " + nextCertificate());

            assertThat(client.refused("rm --volumes --yes pr-7"))
                    .contains("--allow delete-volumes=pr-7", "Nothing was removed");
            assertThat(host.dataOf("pr-7_db")).isEqualTo("rows");
            client.good("rm --volumes --yes pr-8");
            host.good("rm pr-other");

            host.good("swarm client create ci" + grant + " --allow delete-volumes=pr-* -o " + nextCertificate());
            assertThat(client.refused("rm --volumes --yes pr-7 shop")).contains("--allow delete-volumes=shop");
            assertThat(host.dataOf("pr-7_db")).isEqualTo("rows");
            client.good("rm shop");
            assertThat(client.refused("volume rm --yes shop_data")).contains("Permission denied");
            client.refused("volume rm --yes pr-other_data");
            client.good("rm --volumes --yes pr-7");
            assertThat(host.good("volume ls"))
                    .contains("shop_data", "pr-other_data")
                    .doesNotContain("pr-7_data");
        }
    }

    @Test
    void plansAndHistoryHideFreeTextWithoutAPerson() throws IOException {
        String file = "services: {web: {<<: *app, environment: {MAILER_API: value-%1$s, DB_PASSWORD: masked-%1$s}}}";
        manager.good(manager.deployment("mail", file.formatted("first")));
        manager.good(manager.deployment("mail", file.formatted("second")));
        manager.good("service update --env-add MAILER_API=value-drifted mail_web");
        String diff = manager.deployment("mail", file.formatted("third")).replaceFirst("deploy", "diff");

        for (String command : List.of(
                diff,
                diff + " -o json",
                diff + " -o markdown",
                "history --changes mail",
                "history --changes -o json mail")) {
            assertThat(manager.good(command)).contains("MAILER_API").doesNotContain("value-", "masked-");
            assertThat(manager.good(command + " --show-values"))
                    .contains("value-second")
                    .doesNotContain("masked-");
        }
        assertThat(manager.good("rollback --accept secret:DB_PASSWORD mail") + manager.good("status mail"))
                .doesNotContain("value-", "masked-");
    }

    @Test
    void aRoleIsRaised() {
        manager.good("swarm client create --role view " + name + " -o " + nextCertificate());
        assertThat(manager.consult(client.await("doctor", "not checked"), "doctor"))
                .contains("managers")
                .doesNotContain("not checked");

        manager.follow(client.refused("network create edge"), "swarm client update", "--role admin", name);
        client.good("network create edge");

        manager.good("swarm client rm " + name);
        assertThat(manager.consult(client.await("doctor", "not an outage"), "doctor"))
                .contains("managers")
                .doesNotContain("refused");
    }

    @Test
    void contextsAreListedAndTheCertificateOfARemovedOneIsRevoked() throws IOException {
        client.good(createContext());
        assertThat(client.follow(client.refused("context use prd"), "context ls"))
                .contains("prod");
        Path copy = Files.copy(Path.of(client.path("config/contexts/prod.pem")), Path.of(client.path("copy.pem")));

        manager.follow(client.good("context rm prod"), "swarm client rm");

        assertThat(client.refused("--certificate " + copy + " node ls")).contains("was revoked");
    }

    @Test
    void aCiJobIsLetIn() throws Exception {
        try (var issuer = new LoopbackIssuer()) {
            String login = "swarm trust login";
            String rule = "hub --provider github --role deploy --stack shop --accept expose:trust/hub --issuer "
                    + issuer.url() + " --repository-id ";
            client.environment.putAll(issuer.githubRunner(Map.of()));
            nextCertificate();
            for (String wrong : List.of("abc", "sha256:" + "0".repeat(64))) {
                client.environment.put("STACKCTL_CA_DIGEST", wrong);
                client.environment.put("STACKCTL_CA_DIGEST", manager.follow(client.refused(login), "swarm ca"));
                assertThat(client.refused(login)).contains("no rule trusts");
            }
            manager.follow(client.refused(login), "swarm trust add", rule + 4343);
            assertThat(manager.follow(client.refused(login), "swarm trust ls")).contains("4343");
            manager.unblock("swarm trust add " + rule + 42, "swarm trust rm");
            client.good(login);

            String finding = manager.await("doctor", "trust rule hub")
                    .lines()
                    .findFirst()
                    .orElseThrow();
            manager.follow(finding, "swarm trust rm");
            manager.good("swarm trust add " + rule + "42 "
                    + finding.substring(finding.lastIndexOf("--ref")).strip());
            assertThat(manager.output("doctor")).doesNotContain("trust rule hub");
            nextCertificate();
            client.good(login);
        }
    }

    @Test
    void roomIsMadeAtTheLimits(@TempDir Path root) throws Exception {
        try (var full = new RemedyHost(root, "c");
                var receiver = new WebhookReceiver();
                var issuer = new LoopbackIssuer()) {
            full.init();
            full.unblock(full.fill("notify add n# " + full.write("url", receiver.url())), "notify rm", "n0");
            full.unblock(
                    full.fill("swarm trust add n# --provider github --role view --repository-id 42 --issuer "
                            + issuer.url()),
                    "swarm trust rm",
                    "n0");
            full.unblock(full.fill("context create n# --host " + full.daemon.host()), "context rm", "n0");
            full.unblock(
                    full.fill("swarm client create n# --role admin -o " + full.path("n#.pem")),
                    "swarm client rm",
                    "n0");
        }
    }
}
