package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys projects that are named after their directories. */
class RenamedProjectTest {
    private static final String STATELESS = "services: {db: {image: 'app:1', restart: always}}\n";
    private static final String WITH_DATA =
            "services: {db: {image: 'app:1', restart: always, volumes: ['data:/data']}}\nvolumes: {data: {}}\n";

    @TempDir
    private Path root;

    private ProcessCluster cluster;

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

    @Test
    void aRenamedDirectoryMustSayWhichStackItMeans() throws IOException {
        good(deploy("shop", WITH_DATA));
        rename("shop", "store");

        var refused = deploy("store", WITH_DATA);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("shop_data", "name: shop", "COMPOSE_PROJECT_NAME=store");
        good(deploy("store", "name: shop\n" + WITH_DATA));
        assertThat(cluster.state().stacks().values()).hasSize(1);

        good(ProcessRun.with(cluster, Map.of("COMPOSE_PROJECT_NAME", "store"), line("store", WITH_DATA)));
        good(deploy("store", WITH_DATA));
    }

    @Test
    void copiesOtherProjectsAndNamedStacksPass() throws IOException {
        good(deploy("shop", WITH_DATA));
        good(deploy("copy", WITH_DATA));
        good(deploy("site", STATELESS));
        rename("site", "pages");
        good(deploy("pages", STATELESS));

        rename("shop", "store");
        good(deploy("wiki", WITH_DATA.replace("db:", "wiki:")));
        good(deploy("named", "name: named\n" + WITH_DATA));
        good(deploy("argument", WITH_DATA, "argument"));
    }

    @Test
    void aRenamedCloneMustNameItsStack() throws Exception {
        Path shop = Files.createDirectory(root.resolve("shop"));
        String script = "git init -q && git remote add origin https://example.com/team/shop.git";
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(shop.toFile())
                        .start()
                        .waitFor())
                .isZero();
        good(deploy("shop", WITH_DATA));
        rename("shop", "store");

        assertThat(deploy("store", WITH_DATA).err()).contains("name: shop", "COMPOSE_PROJECT_NAME=store");
        good(deploy("store", WITH_DATA, "preview"));
    }

    private void rename(String from, String to) throws IOException {
        Files.move(root.resolve(from), root.resolve(to));
    }

    private ProcessRun deploy(String directory, String compose, String... more) throws IOException {
        return ProcessRun.of(cluster, line(directory, compose, more));
    }

    private String[] line(String directory, String compose, String... more) throws IOException {
        Path file = Files.createDirectories(root.resolve(directory)).resolve("compose.yaml");
        Files.writeString(file, compose);
        var line = new ArrayList<>(
                List.of("deploy", "--project", "--detach", "--resolve-image", "never", "-c", file.toString()));
        line.addAll(List.of(more));
        return line.toArray(String[]::new);
    }

    private static void good(ProcessRun run) {
        assertThat(run.code()).as(run.err()).isZero();
    }
}
