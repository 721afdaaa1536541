package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.listing.Shapes;
import io.stackctl.cluster.Phase;
import io.stackctl.template.Shape;
import io.stackctl.wire.proto.ContentSummaryMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code inspect --format} on objects whose optional fields are unset. */
class AbsentFieldsTest {
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void fill() {
        assertThat(CommandRun.of(cluster, "service", "create", "-q", "-d", "--name", "web", "app:1")
                        .code())
                .isZero();
        cluster.services.add(Samples.service("api")
                .task(Samples.task(1, Phase.NEW).id("early-task").on(Optional.empty()))
                .build());
        cluster.contents.add(
                ContentSummaryMessage.newBuilder().setId("cid").setName("site").build());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String service(String template) {
        var run = CommandRun.of(cluster, "service", "inspect", "web", "--format", template);
        assertThat(run.err()).isEmpty();
        return run.out();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            {{if .UpdateStatus}}{{.UpdateStatus.State}}{{else}}new{{end}}       | new
            {{.UpdateStatus.State}}                                             | ''
            {{.UpdateStatus}}                                                   | <nil>
            {{json .UpdateStatus}}                                              | null
            {{json .Endpoint.Ports}} {{len .Endpoint.Ports}}                    | null 0
            {{range .Endpoint.Ports}}{{.PublishedPort}}{{else}}none{{end}}      | none
            {{with .PreviousSpec}}{{.Name}}{{end}}                              | ''
            {{if .Spec.Mode.Global}}global{{else}}{{.Spec.Mode.Replicated.Replicas}}{{end}} | 1
            {{index .Spec.Labels "none"}}                                       | ''
            {{range $name, $value := .Spec.Labels}}{{$name}}{{end}}             | ''
            {{.Spec.TaskTemplate.ContainerSpec.Env}}                            | []
            {{.Spec.TaskTemplate.ContainerSpec.Sysctls}}                        | map[]
            {{join .Spec.TaskTemplate.ContainerSpec.Env " "}}                   | ''
            {{.Spec.TaskTemplate.ContainerSpec.TTY}}                            | false
            {{.Spec.TaskTemplate.ContainerSpec.OomScoreAdj}}                    | 0
            {{eq .Spec.TaskTemplate.ContainerSpec.Hostname ""}}                 | true
            """)
    void whatIsNotThereIsEmpty(String template, String printed) {
        assertThat(service(template)).isEqualTo(printed + "\n");
    }

    @Test
    void anUpdateLeavesTheSpecBeforeAndItsStatus() {
        assertThat(CommandRun.of(cluster, "service", "update", "-q", "-d", "--image", "app:2", "web")
                        .code())
                .isZero();
        assertThat(service("{{.PreviousSpec.TaskTemplate.ContainerSpec.Image}} {{.UpdateStatus.State}}"))
                .isEqualTo("app:1 completed\n");
    }

    @Test
    void aNetworkHasItsIdUnderBothNames() {
        assertThat(CommandRun.of(cluster, "network", "inspect", "-f", "{{.Id}} {{.ID}}", "front")
                        .out())
                .isEqualTo("id-front id-front\n");
        assertThat(CommandRun.of(cluster, "inspect", "-f", "{{.Name}} {{json .Services}}", "front")
                        .out())
                .isEqualTo("front null\n");
    }

    @Test
    void whatNoServiceHasIsAnErrorThatNamesWhatThereIs() {
        var run = CommandRun.of(cluster, "service", "inspect", "web", "-f", "{{.UpdateStatus.Stat}}");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .isEqualTo(
                        "template: can't evaluate field Stat; available fields: .State, .StartedAt, .CompletedAt, .Message\n");
        assertThat(CommandRun.of(cluster, "service", "inspect", "web", "-f", "{{.Nam}}")
                        .err())
                .contains("can't evaluate field Nam; available fields: .ID, .Version,", ".PreviousSpec");
    }

    record Inspected(List<String> command, Shape.Struct shape) {
        @Override
        public String toString() {
            return String.join(" ", command);
        }
    }

    private static Stream<Inspected> inspected() {
        return Stream.of(
                new Inspected(List.of("service", "inspect", "web"), Shapes.SERVICE),
                new Inspected(List.of("node", "inspect", "self"), Shapes.NODE),
                new Inspected(List.of("secret", "inspect", "site"), Shapes.CONTENT),
                new Inspected(List.of("config", "inspect", "site"), Shapes.CONTENT),
                new Inspected(List.of("inspect", "early"), Shapes.TASK),
                new Inspected(List.of("network", "inspect", "front"), Shapes.NETWORK),
                new Inspected(List.of("info"), Shapes.INFO));
    }

    @ParameterizedTest
    @MethodSource("inspected")
    void eachFieldThatAnObjectMayHaveCanBeRequested(Inspected inspected) {
        var template = new StringBuilder();
        query(inspected.shape(), "", template);
        var arguments = new ArrayList<>(inspected.command());
        arguments.addAll(List.of("--format", template.toString()));
        var run = CommandRun.of(cluster, arguments.toArray(String[]::new));
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
    }

    /** Appends a template action for every field below the path, ranging over lists. */
    private static void query(Shape.Struct shape, String path, StringBuilder template) {
        shape.fields().forEach((name, field) -> {
            var at = path + "." + name;
            template.append("{{").append(at).append("}}");
            if (field instanceof Shape.Struct inner) {
                query(inner, at, template);
            } else if (field instanceof Shape.Items(Shape.Struct element)) {
                template.append("{{range ").append(at).append("}}");
                query(element, "", template);
                template.append("{{end}}");
            }
        });
    }
}
