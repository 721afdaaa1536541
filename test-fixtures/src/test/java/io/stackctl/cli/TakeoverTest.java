package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Stack;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.plan.Hazard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys one stack from several Git repositories. */
@Tag("slow")
class TakeoverTest {
    private static final String SHOP = "https://ci:s3cret@example.com/team/shop.git";
    private static final String BLOG = "https://ci:s3cret@example.com/team/blog.git";
    private static final String TOKEN = "takeover:example.com/team/shop";

    @TempDir
    private Path root;

    private ProcessCluster cluster;
    private int clones;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(root);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--project", "--quiet"})
    void anotherRepositoryIsRefusedUntilItsTokenIsAccepted(String mode) throws Exception {
        Path shop = cloneOf(SHOP);
        Path blog = cloneOf(BLOG);
        good(deploy(shop, service("db", "shop"), mode));

        var refused = deploy(blog, service("db", "blog"), mode);
        assertThat(refused.code()).as(refused.err()).isEqualTo(8);
        assertThat(refused.err()).contains("site_db", "--accept " + TOKEN).doesNotContain("s3cret");
        assertThat(refused.hazards()).extracting(Hazard::token).containsExactly(TOKEN);
        assertThat(stack().revisions()).hasSize(1);

        good(deploy(blog, service("db", "blog"), mode, "--accept", TOKEN));
        good(deploy(blog, service("db", "blog-2"), mode));
        assertThat(deploy(shop, service("db", "shop"), mode).code()).isEqualTo(8);
        assertThat(stack().toString()).doesNotContain("s3cret");
        good(ProcessRun.of(cluster, "rollback", "--detach", "--to", "1", "site"));
    }

    @Test
    void otherClonesAndDeploysWithoutGitPassAndEraseNothing() throws Exception {
        good(deploy(cloneOf(SHOP), service("db", "first")));

        for (Path other : List.of(
                cloneOf("git@example.com:Team/shop"),
                cloneOf("work:team/shop.git"),
                cloneOf("ssh://git@ssh.example.com:443/team/shop.git"),
                cloneOf("https://example.com/me/fork.git", SHOP),
                cloneOf(),
                Files.createDirectory(root.resolve("archive")))) {
            good(deploy(other, service("db", other.getFileName().toString())));
        }
        for (String url : List.of(BLOG, "https://example.com/others/shop.git", "https://example.org/team/shop.git")) {
            assertThat(deploy(cloneOf(url), service("db", "other")).code())
                    .as(url)
                    .isEqualTo(8);
        }
    }

    @Test
    void aForkIsKnownByTheDeployedCommit() throws Exception {
        Path shop = cloneOf(SHOP);
        good(deploy(shop, service("db", "first")));
        git(root, "clone", "-q", shop.toString(), "fork");
        Path fork = root.resolve("fork");
        git(fork, "remote", "set-url", "origin", "git@example.com:me/my-shop.git");
        git(fork, "commit", "-q", "--allow-empty", "-m", "mine");

        good(deploy(fork, service("db", "second")));
        good(deploy(cloneOf(SHOP), service("db", "third")));
    }

    @Test
    void repositoriesShareAStackButNotItsServices() throws Exception {
        Path shop = cloneOf(SHOP);
        Path blog = cloneOf(BLOG);
        good(deploy(shop, service("db", "shop")));
        for (String version : List.of("one", "two")) {
            good(deploy(blog, service("blog", version)));
            good(deploy(shop, service("web", version)));
        }

        assertThat(deploy(blog, service("blog", "two"), "--prune").err()).contains(TOKEN);
        String withSameDatabase = service("db", "shop").replace("services: {", "services: {app: {image: 'app:1'}, ");
        assertThat(deploy(blog, withSameDatabase).err()).contains(TOKEN);
    }

    @Test
    void anUnchangedDeployRecordsItsRepositoryButTakesNothingOver() throws Exception {
        good(deploy(cloneOf(), service("db", "shop")));
        good(deploy(cloneOf(SHOP), service("db", "shop")));
        Path blog = cloneOf(BLOG);
        good(deploy(blog, service("db", "shop")));

        assertThat(stack().revisions()).hasSize(1);
        assertThat(deploy(blog, service("db", "blog")).err()).contains(TOKEN);
    }

    @Test
    void aServiceWithoutARecordIsProtectedByItsOriginLabel() throws Exception {
        String labeled = "services: {db: {image: 'app:1', deploy: {labels: {io.stackctl.client.origin: Shop/site}}}}";
        good(deploy(cloneOf(), labeled));

        assertThat(deploy(cloneOf(BLOG), service("db", "blog")).err()).contains("--accept takeover:shop");
        good(deploy(cloneOf(SHOP), service("db", "shop")));
    }

    private Stack stack() {
        return cluster.state().stacks().values().findFirst().orElseThrow();
    }

    private static String service(String name, String version) {
        return "services: {%s: {image: 'app:1', restart: always, environment: {APP: %s}}}".formatted(name, version);
    }

    private ProcessRun deploy(Path directory, String compose, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), compose);
        var line = new ArrayList<>(List.of("deploy", "--detach", "--resolve-image", "never", "-c", file.toString()));
        line.addAll(List.of(options));
        line.add("site");
        return ProcessRun.of(cluster, line.toArray(String[]::new));
    }

    private static void good(ProcessRun run) {
        assertThat(run.code()).as(run.err()).isZero();
    }

    /** Each clone has a commit of its own and no other, like a shallow clone. */
    private Path cloneOf(String... remotes) throws Exception {
        Path clone = Files.createDirectory(root.resolve("clone-" + clones++));
        git(clone, "init", "-q");
        git(clone, "commit", "-q", "--allow-empty", "-m", clone.toString());
        for (int index = 0; index < remotes.length; index++) {
            git(clone, "remote", "add", index == 0 ? "origin" : "upstream", remotes[index]);
        }
        return clone;
    }

    private static void git(Path directory, String... arguments) throws Exception {
        var line = new ArrayList<>(List.of("git", "-c", "user.name=test", "-c", "user.email=test@example.com"));
        line.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(line)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
