package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Grant;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.store.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code diff} shows of changed files, and to whom, against a real manager. */
@Tag("slow")
class ChangedContentsTest {
    private static final String HINT = "(to see the changed lines, add --show-contents)";
    private static final String STACK = """
            services:
              web: {image: 'app:1', configs: [site], secrets: [db], ports: ['8100:%d'], networks: [%s]}
            networks: {front: {}, edge: {}}
            configs: {site: {file: site.conf}}
            secrets: {db: {file: db.txt}}
            """;

    @TempDir
    private static Path directory = Path.of("");

    private static ProcessCluster cluster;

    @BeforeAll
    static void deployAndEdit() throws Exception {
        cluster = new ProcessCluster(Files.createDirectory(directory.resolve("cluster")));
        cluster.engine().addImage("app:1");
        cluster.upgradeAgent();
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        write("shop.yml", STACK.formatted(80, "front"));
        write("site.conf", "workers 1\npassword hunter1\n");
        write("db.txt", "first-value");
        good(Map.of(), "deploy -d --resolve-image never -c DIR/shop.yml shop");
        write("shop.yml", STACK.formatted(8080, "edge"));
        write("site.conf", "workers 2\npassword hunter2\ntitle \u001b[2J\u202e\n");
        write("db.txt", "second-value");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Path write(String name, String text) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static String[] words(String line) {
        return line.replace("DIR", directory.toString()).split(" ");
    }

    private static String good(Map<String, String> variables, String line) {
        var run = ProcessRun.with(cluster, variables, words(line));
        assertThat(run.code()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    private static String diff(String options) {
        return "diff --resolve-image never -c DIR/shop.yml " + options + "shop";
    }

    private static String onTerminal(Map<String, String> variables, String options) {
        return ProcessRun.interactively(cluster, variables, words(diff(options)))
                .out();
    }

    @Test
    void aTerminalShowsTheChangedLinesMaskedAndEscaped() {
        assertThat(onTerminal(Map.of(), ""))
                .contains("""
                        ~ config site            content changed; used by web
                            @@ -1,2 +1,3 @@
                            -workers 1
                            -password ***
                            +workers 2
                            +password ***
                            +title \\u001b[2J\\u202e
                        """, "~ secret db              content changed; used by web")
                .doesNotContain("hunter", "first-value", "second-value", HINT);
    }

    @Test
    void outputThatMayBeLoggedShowsThemOnlyOnRequest() {
        assertThat(List.of(
                        good(Map.of(), diff("")),
                        good(Map.of(), diff("--show-values ")),
                        good(Map.of(), diff("--show-values -o markdown ")),
                        ProcessRun.onTerminal(cluster, Map.of(), words(diff("")))
                                .out(),
                        onTerminal(Map.of("CI", "true"), ""),
                        onTerminal(Map.of("CI", "true"), "--show-values -o markdown "),
                        onTerminal(Map.of(), "-o markdown ")))
                .allSatisfy(plan -> assertThat(plan)
                        .contains(HINT)
                        .doesNotContain("workers")
                        .doesNotContainPattern("version [0-9a-f]{8}|site.*version"));
        assertThat(List.of(
                        good(Map.of(), diff("--show-contents ")),
                        good(Map.of(), diff("--show-contents -o markdown ")),
                        onTerminal(Map.of(), "--show-values -o markdown ")))
                .allSatisfy(plan -> assertThat(plan).contains("+workers 2").doesNotContain("hunter", "second-value"));
    }

    @Test
    void textJoinsTheFieldsOfAnEditAndJsonKeepsThem() {
        assertThat(good(Map.of(), diff("")).lines())
                .contains(
                        "    port 8100: target 80 -> 8080",
                        "    network: front -> edge",
                        "    config site: content changed");
        assertThat(good(Map.of(), diff("--show-contents -o json ")))
                .contains("ports 80/tcp", "ports 8080/tcp", "networks shop_front")
                .doesNotContain("workers");
    }

    @Test
    void onlyARoleThatCoversTheStackSeesThem() throws IOException {
        var viewer = cluster.channelAs(new Grant(Grant.Role.VIEW, List.of("shop"), List.of()));
        var stranger = cluster.channelAs(new Grant(Grant.Role.DEPLOY, List.of("blog"), List.of()));

        assertThat(ProcessRun.over(viewer, words(diff("--show-contents "))).out())
                .contains("-workers 1");
        var refused = ProcessRun.over(stranger, words(diff("--show-contents ")));
        assertThat(refused.err()).contains("Permission denied");
        assertThat(refused.out() + refused.err()).doesNotContain("workers");
    }

    @Test
    void noOtherStepOfAPipelineShowsThem() throws IOException {
        var variables = Map.of(
                "CI",
                "true",
                "GITHUB_ACTIONS",
                "true",
                "GITHUB_STEP_SUMMARY",
                write("summary.md", "").toString());
        write("pool.yml", """
                services:
                  pool: {image: 'app:1', configs: [users], deploy: {update_config: {monitor: 1ms}}}
                configs: {users: {file: users.txt}}
                """);
        var files = " --resolve-image never -c DIR/pool.yml pool";
        write("users.txt", "\"app\" \"kq83ZmvTr2\"\n");
        good(variables, "deploy" + files);
        write("users.txt", "\"app\" \"Xw71pLdn4c\"\n");
        assertThat(good(variables, "diff --show-contents" + files)).contains("kq83ZmvTr2", "Xw71pLdn4c");

        var published = new StringBuilder();
        for (var line : List.of(
                "diff --show-values" + files,
                "diff --show-values -o markdown" + files,
                "diff --show-values -o json" + files,
                "deploy --report junit=DIR/report.xml" + files,
                "history --changes pool",
                "history --changes -o json pool",
                "status pool",
                "rollback --to previous pool",
                "deploy --progress json" + files)) {
            var run = ProcessRun.interactively(cluster, variables, words(line));
            assertThat(run.code()).as("%s: %s", line, run).isZero();
            published.append(run.out()).append(run.err());
        }
        published.append(Files.readString(directory.resolve("summary.md")));
        published.append(Files.readString(directory.resolve("report.xml")));
        assertThat(published).contains("content changed").doesNotContain("kq83ZmvTr2", "Xw71pLdn4c");
    }

    @Test
    void uploadedFilesAreComparedWithTheDeployedVersionAndNotTheNewest() throws IOException {
        // The client has no local images.
        Files.setPosixFilePermissions(
                write("docker", "#!/bin/sh\nexit 1\n"), PosixFilePermissions.fromString("rwx------"));
        var file = write("blog/compose.yaml", """
                services:
                  web: {image: 'app:1', volumes: ['./conf:/conf:ro']}
                  db: {image: 'app:1', secrets: [db]}
                secrets: {db: {file: conf/db.txt}}
                """);
        var variables = Map.of("COMPOSE_FILE", file.toString(), "PATH", directory.toString());
        write("blog/conf/db.txt", "first-value");
        for (var workers : List.of(1, 2, 1)) {
            write("blog/conf/site.conf", "workers " + workers);
            good(variables, "deploy -d --project --resolve-image never");
        }
        write("blog/conf/site.conf", "workers 3");
        write("blog/conf/db.txt", "second-value");

        for (var selection : List.of("", " --service web")) {
            assertThat(good(variables, "diff --project --resolve-image never --show-contents" + selection))
                    .contains("""
                                --- ./conf/db.txt
                                (not shown: the file is also a secret)
                                --- ./conf/site.conf
                                @@ -1,1 +1,1 @@
                                -workers 1
                                +workers 3
                            """)
                    .doesNotContain("first-value", "second-value");
        }
    }
}
