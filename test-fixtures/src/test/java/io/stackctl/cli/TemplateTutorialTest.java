package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests templated configs and secrets, from the command line to the files in the container. */
class TemplateTutorialTest {
    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("app:1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String good(String line) {
        var run = ProcessRun.of(cluster, line.split(" "));
        assertThat(run.code()).as("%s:\n%s", line, run.err()).isZero();
        return run.out();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    /** Returns the files mounted into the service's only task, by path. */
    private Map<String, String> filesOf(String service) throws IOException {
        var task = good("service ps -q --no-trunc " + service).strip();
        var found = new TreeMap<String, String>();
        for (FileBind file : cluster.engine().orderOf(task).files()) {
            found.put(file.target(), Files.readString(file.source()));
        }
        return found;
    }

    @Test
    void aConfigAndASecretAreCreatedAsTemplatesAndEachTaskFindsThemFilledIn() throws Exception {
        var site = write("site", "{{.Service.Name}}.{{.Task.Slot}} {{env \"LEVEL\"}} {{secret \"url\"}}");
        var url = write("url", "db://{{.Service.Name}}");
        good("config create --template-driver golang site " + site);
        good("config create plain " + site);
        good("secret create --template-driver golang url " + url);
        assertThat(good("config inspect --format {{.Spec.Templating.Name}} site"))
                .isEqualTo("golang\n");
        assertThat(good("secret inspect --format {{.Spec.Templating.Name}} url"))
                .isEqualTo("golang\n");
        assertThat(good("config inspect --format {{json(.Spec.Templating)}} plain"))
                .isEqualTo("null\n");

        good("service create --update-monitor 1ms --name web -e LEVEL=debug --config site --config plain --secret url"
                + " app:1");

        assertThat(filesOf("web"))
                .containsEntry("/site", "web.1 debug db://{{.Service.Name}}")
                .containsEntry("/plain", Files.readString(Path.of(site)))
                .containsEntry("/run/secrets/url", "db://web");
    }

    @Test
    void aStackSpecifiesInItsFileWhichConfigsAreTemplates() throws Exception {
        write("site", "{{.Service.Name}} as {{secret \"password\"}}");
        write("password", "s3cret");
        var file = write("compose.yml", """
                services:
                  web:
                    image: app:1
                    configs: [site, plain]
                    secrets: [password]
                    deploy:
                      update_config: { monitor: 1ms }
                configs:
                  site: { file: ./site, template_driver: golang }
                  plain: { file: ./site }
                secrets:
                  password: { file: ./password }
                """);

        good("deploy -c " + file + " demo");

        assertThat(filesOf("demo_web"))
                .containsEntry("/site", "demo_web as s3cret")
                .containsEntry("/plain", "{{.Service.Name}} as {{secret \"password\"}}")
                .containsEntry("/run/secrets/password", "s3cret");
    }

    @Test
    void anotherTemplateDriverIsRefusedByName() throws Exception {
        var run = ProcessRun.of(
                cluster, "config", "create", "--template-driver", "jinja", "site", write("site", "{{ x }}"));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("unrecognized template type jinja");
        assertThat(good("config ls -q")).isEmpty();
    }
}
