package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What tasks write to a project's bound directories, through deploys on a real engine. */
@Tag("e2e")
class BoundDirectoriesTest {
    private static final String SERVICE = """
            {image: "%s", command: [sleep, "100000"], network_mode: none, stop_grace_period: 1ms, restart: always, x-drain: 0s,
                deploy: {update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}}, volumes:""".formatted(TestImages.BOX);

    @TempDir
    private Path root = Path.of("");

    private Path write(String name, String content) throws IOException {
        var file = root.resolve("project").resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    private static String succeed(Installation node, String... arguments) {
        var ended = node.query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.output();
    }

    private void deploy(Installation node, String... mounts) throws IOException {
        succeed(node, deployment(mounts).toArray(String[]::new));
    }

    /** Each argument lists the mounts of one service; the services are named s0, s1 and so on. */
    private List<String> deployment(String... mounts) throws IOException {
        var text = new StringBuilder("services:\n");
        for (int i = 0; i < mounts.length; i++) {
            text.append("  s%d: %s [%s]}\n".formatted(i, SERVICE, mounts[i]));
        }
        var file = write("compose.yml", text.toString()).toString();
        return List.of("deploy", "--project", "--resolve-image", "never", "--timeout", "2m", "-c", file, "wiki");
    }

    private static String shell(Installation node, String service, String script) {
        return succeed(node, "exec", "wiki_" + service, "--", "sh", "-ec", script);
    }

    @Test
    void writesSurviveWhileTheProjectsFilesFollowTheRevision() throws IOException {
        write("settings/app.conf", "one ");
        var obsolete = write("settings/old.conf", "old ");
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            // Earlier versions deployed every writable directory with files like this.
            deploy(node, "{type: bind, source: ./settings, target: /etc/app, x-bind: upload}, ./pages:/pages");
            shell(node, "s0", "printf 'copy ' > /etc/app/own; mkdir /pages/images; printf 'image ' > /pages/images/a");

            write("pages/start.txt", "start ");
            deploy(node, "./settings:/etc/app, ./pages:/pages");
            assertThat(shell(
                            node,
                            "s0",
                            "cat /etc/app/own /pages/images/a /pages/start.txt; printf 'task ' > /etc/app/app.conf"))
                    .isEqualTo("copy image start ");

            write("settings/app.conf", "two ");
            Files.delete(obsolete);
            deploy(
                    node,
                    "./settings:/etc/app, ./pages:/pages",
                    "./pages/images:/images, ./settings/app.conf:/app.conf");
            assertThat(shell(node, "s1", "cat /images/a /app.conf; printf 'inner ' > /images/b"))
                    .isEqualTo("image two ");
            assertThat(shell(node, "s0", "cd /etc/app; cat *.conf .app.conf.saved-1 own /pages/images/b"))
                    .isEqualTo("two task copy inner ");

            succeed(node, "rollback", "wiki");
            assertThat(shell(node, "s0", "cd /etc/app; cat *.conf own")).isEqualTo("one old copy ");

            succeed(node, "rm", "wiki");
            deploy(node, ".:/project");
            assertThat(shell(node, "s0", "cd /project; cat settings/*.conf settings/own pages/images/*"))
                    .isEqualTo("two copy image inner ");

            writesToSingleFilesSurvive(node);
        }
    }

    @Test
    void filesFromAMacBelongToTheContainersUser() throws IOException {
        Files.setAttribute(write("key", "secret "), "unix:mode", 0600);
        write("public", "");
        write("state.json", "{}");
        write("cache/seed", "");
        write("pages/start.txt", "");
        String compose = """
                services:
                  first: %1$s [./pages:/pages, ./data:/data]}
                  app: %2$s [./key:/key:ro, ./public:/public:ro, ./pages:/pages, ./data:/data, ./state.json:/state.json,
                      {type: bind, source: ./cache, target: /cache, x-bind: upload},
                      {type: bind, source: ./own, target: /own, x-owner: "70:71"}], depends_on: [first]}
                  named: %1$s [./key:/key:ro, ./logs:/logs], user: "nobody:root"}
                """.formatted(SERVICE, SERVICE.replace(TestImages.BOX, "test/nobody:1"));
        String file = write("compose.yml", compose).toString();
        String[] deploy = {"deploy", "--project", "--resolve-image", "never", "--timeout", "2m", "-c", file, "wiki"};
        try (var engine = TestEngine.start();
                var node = Installation.founded(root, engine.host())) {
            String base = engine.client()
                    .createContainerCmd(TestImages.BOX)
                    .withCmd("sh")
                    .exec()
                    .getId();
            engine.client()
                    .commitCmd(base)
                    .withUser("nobody")
                    .withRepository("test/nobody")
                    .withTag("1")
                    .exec();

            var fromMac = node.runWith(Map.of("STACKCTL_JAVA_OPTIONS", "-Dos.name=Darwin"), deploy);

            assertThat(fromMac.code()).as(fromMac.all()).isZero();
            assertThat(shell(
                            node, "app", "cat /key; tee /pages/start.txt /pages/a /data/a /cache/a /state.json < /key"))
                    .isEqualTo("secret secret ");
            assertThat(shell(node, "app", "stat -c %u:%g /public /own /data").lines())
                    .containsExactly("0:0", "70:71", "65534:65534");
            assertThat(shell(node, "named", "cat /key; stat -c %u:%g /logs").strip())
                    .isEqualTo("secret 65534:0");
            assertThat(engine.client().listContainersCmd().withShowAll(true).exec())
                    .as("the three tasks, and the base of the image")
                    .hasSize(4);
            // Linux would report other owners, which are no change.
            succeed(node, "diff", "--project", "--resolve-image", "never", "--exit-code", "-c", file, "wiki");
        }
    }

    @Test
    void aWritableFileCostsNoDowntimeUntilOneOfItsOwnersWritesIt() throws IOException {
        Files.setAttribute(write("web.conf", "one "), "unix:mode", 0600);
        try (var engine = TestEngine.start();
                var node = Installation.founded(root, engine.host())) {
            succeed(node, site(TestImages.IDLE, 1));
            assertThat(shell(node, "helper", "cat /etc/web.conf")).isEqualTo("one ");

            write("web.conf", "two ");
            succeed(node, site(TestImages.IDLE, 2));
            assertThat(shell(node, "web", "cat /etc/web.conf /log/events; touch /tmp/same"))
                    .isEqualTo("two start1 start2 stop1 ");

            var failed = node.query(site(TestImages.IDLE_2, 2));
            assertThat(failed.code()).as(failed.all()).isEqualTo(3);
            shell(node, "web", "rm /tmp/same");

            shell(node, "web", "printf 'web ' >> /etc/web.conf; : > /log/events");
            shell(node, "helper", "printf 'helper ' >> /etc/web.conf");
            succeed(node, site(TestImages.IDLE, 3));
            assertThat(shell(node, "web", "cat /etc/web.conf /log/events")).isEqualTo("two web helper stop2 start3 ");
            assertThat(shell(node, "helper", "cat /etc/web.conf; stat -c %a /etc/web.conf")
                            .strip())
                    .as("nobody else gains access")
                    .isEqualTo("two web helper 660");
        }
    }

    /** The second image crashes. */
    private String[] site(String image, int release) throws IOException {
        String compose = """
                x-common: &common
                  restart: always
                  x-drain: 0s
                  environment: {RELEASE: "%d"}
                  deploy: {update_config: {monitor: %s}, rollback_config: {monitor: 1ms}}
                services:
                  web:
                    <<: *common
                    image: %s
                    user: "1000"
                    ports: ["18080:8080"]
                    command:
                      - sh
                      - -c
                      - |
                        [ "$$VERSION" != 2 ] || exit 1
                        printf "start$$RELEASE " >> /log/events
                        trap 'printf "stop$$RELEASE " >> /log/events; exit' TERM
                        httpd -f -p 8080 & wait
                    volumes: [./web.conf:/etc/web.conf, {type: bind, source: ./log, target: /log, x-concurrent: true}]
                  helper:
                    <<: *common
                    image: %s
                    user: "2000"
                    command: [sleep, "100000"]
                    stop_signal: SIGKILL
                    volumes: [./web.conf:/etc/web.conf]
                """.formatted(release, image.equals(TestImages.IDLE) ? "1ms" : "30s", image, TestImages.BOX);
        String file = write("compose.yml", compose).toString();
        return new String[] {"deploy", "--project", "--resolve-image", "never", "--timeout", "2m", "-c", file, "wiki"};
    }

    private void writesToSingleFilesSurvive(Installation node) throws IOException {
        var state = write("../files/state.json", "sent ");
        write("../files/copy", "uploaded ");
        var mounts =
                "../files/acme.json:/acme.json, ../files/state.json:/state.json, {type: bind, source: ../files/copy, target: /copy, x-bind: ";
        // This gives up the directories of the project.
        var arguments = new ArrayList<>(deployment(mounts + "upload}"));
        arguments.addAll(PrintedTokens.options(
                node.query(arguments.toArray(String[]::new)).all()));
        succeed(node, arguments.toArray(String[]::new));
        shell(node, "s0", "printf 'written ' | tee -a /acme.json /state.json /copy");

        Files.delete(state);
        write("../files/acme.json", "local ");
        deploy(node, mounts + "data}");

        assertThat(shell(node, "s0", "cat /acme.json /state.json /copy; stat -c %a /acme.json")
                        .strip())
                .isEqualTo("written sent written uploaded written 600");
    }
}
