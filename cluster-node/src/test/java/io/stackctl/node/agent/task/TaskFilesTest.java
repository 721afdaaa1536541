package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.AssignedFile.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how config and secret templates are rendered for a container. */
class TaskFilesTest {
    private static final ContentKey APP = new ContentKey(Kind.CONFIG, "c1");
    private static final ContentKey PASSWORD = new ContentKey(Kind.SECRET, "s1");

    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "{{ .Service.Name }}/{{ .Task.Slot }}/{{ .Task.ID }}/{{ .Task.Name }} ~ web/1/t1/web.1.t1",
                "{{ .Service.ID }} {{ .Node.ID }} ~ id-of-web node-1",
                "{{ .Node.Platform.OS }} {{ index .Service.Labels \"none\" }} ~ linux",
                "{{ env \"PLACE\" }}{{ env \"NONE\" }} ~ slot 1",
                "{{ secret \"password\" }} {{ secret \"/run/secrets/password\" }} ~ hunter2 hunter2",
                "{{ if eq (env \"PLACE\") \"slot 1\" }}first{{ else }}other{{ end }} ~ first",
                "{{ join \"-\" \"a\" .Task.Slot }} {{ config \"/app.conf\" | len }} ~ a-1 60",
            })
    void aTemplateKnowsTaskNodeAndTheOtherFiles(String template, String expected) throws IOException {
        follow(template, ContentVersion.GOLANG);

        bench.await("t1", Phase.RUNNING);
        var file = bench.engine.orderOf("t1").files().getFirst();
        assertThat(Files.readString(file.source()).strip()).isEqualTo(expected);
    }

    @Test
    void whatIsNoTemplateStaysAsItIs() throws IOException {
        bench.follow(
                nodeState(1)
                        .with(container("1").file(APP, file("app.conf", "/app.conf", Optional.empty())))
                        .build(),
                Map.of(APP, bytes("{{ .Task.Slot }}")));

        bench.await("t1", Phase.RUNNING);
        assertThat(Files.readString(
                        bench.engine.orderOf("t1").files().getFirst().source()))
                .isEqualTo("{{ .Task.Slot }}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "{{ .Task.Colour }} ~ golang ~ line 2: can't evaluate field Colour; available fields: .ID, .Name, .Slot",
                "{{ .Service.Labels.none }} ~ golang ~ line 2: map has no entry for key \"none\"",
                "{{ secret \"other\" }} ~ golang ~ line 2: the service has no secret with the target \"other\"",
                "{{ if }} ~ golang ~ line 2: missing value for command",
                "{{ index (secret \"password\") 9 }} ~ golang ~ line 2: error calling index: can't index item of this type",
                "{{ . }} ~ jinja ~ unrecognized template type jinja",
            })
    void aTemplateThatFailsRejectsTheTaskAndReportsWhy(String template, String driver, String reason) {
        follow("x\n" + template, driver);

        assertThat(bench.await("t1", Phase.REJECTED).error())
                .hasValueSatisfying(error -> assertThat(error)
                        .isEqualTo("cannot render config app: " + reason)
                        .doesNotContain("hunter2"));
    }

    private void follow(String template, String driver) {
        bench.follow(
                nodeState(1)
                        .with(container("1")
                                .file(APP, file("app", "/app.conf", Optional.of(driver)))
                                .file(PASSWORD, file("password", "password", Optional.empty())))
                        .build(),
                Map.of(APP, bytes(template), PASSWORD, bytes("hunter2")));
    }

    private static AssignmentBuilder container(String slot) {
        var image = Command.OF_IMAGE;
        return task("t" + slot)
                .command(new Command(
                        image.entrypoint(),
                        image.arguments(),
                        List.of("PLACE=slot {{.Task.Slot}}"),
                        image.workingDirectory(),
                        image.user(),
                        image.groups(),
                        false,
                        false,
                        Optional.empty()));
    }

    private static FileReference file(String name, String target, Optional<String> driver) {
        var version = new ContentVersion("1").templated(driver);
        // Owned by the current user, so that the test needs no root.
        var user = new com.sun.security.auth.module.UnixSystem();
        return new FileReference(
                name, Optional.of(version), target, Long.toString(user.getUid()), Long.toString(user.getGid()), 0444);
    }

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
