package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColocationWarningsTest {
    private final Deploys deploys = new Deploys("node-a");

    @ParameterizedTest
    @ValueSource(
            strings = {"io.stackctl.collocate", "io.stackctl.co-locate", "io.stackctl.Colocate", "stackctl.colocate"})
    void aMisspelledLabelIsReported(String label) {
        assertThat(warnings(label, "exporter"))
                .containsExactly("service demo_web: the label " + label
                        + " has no effect on placement; did you mean io.stackctl.colocate?");
    }

    @ParameterizedTest
    @ValueSource(strings = {Colocation.LABEL, "io.stackctl.collocate"})
    void aContainerLabelIsReported(String label) {
        ServiceSpec web = Specs.service("demo_web");
        ServiceSpec labeled = web.withContainer(
                web.container().withLabels(Immutable.sorted(Map.of(Namespace.LABEL, "demo", label, "exporter"))));

        assertThat(deploys.deploy(Specs.stack("demo", labeled, Specs.service("demo_exporter")))
                        .warnings())
                .containsExactly("service demo_web: the container label " + label
                        + " has no effect on placement; set io.stackctl.colocate under deploy.labels");
    }

    @Test
    void aContainerLabelThatRepeatsTheServiceLabelIsNotReported() {
        ServiceSpec web = Specs.labels(Specs.service("demo_web"), Colocation.LABEL, "exporter");
        ServiceSpec labeled = web.withContainer(web.container()
                .withLabels(Immutable.sorted(Map.of(Namespace.LABEL, "demo", Colocation.LABEL, "exporter"))));

        assertThat(deploys.deploy(Specs.stack("demo", labeled, Specs.service("demo_exporter")))
                        .warnings())
                .isEmpty();
    }

    @Test
    void aMisspelledPeerIsReported() {
        assertThat(warnings(Colocation.LABEL, "exportr"))
                .containsExactly("service demo_web: the label io.stackctl.colocate names the unknown service"
                        + " demo_exportr; did you mean demo_exporter?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exporter", "web, exporter", "", "skipped", "exporter,exporter2", "web2"})
    void peersThatExistOrMayBeDeployedLaterAreNotReported(String peers) {
        assertThat(warnings(Colocation.LABEL, peers)).isEmpty();
    }

    @Test
    void anotherProgramsLabelIsNotReported() {
        assertThat(warnings("com.example.colocate", "exportr")).isEmpty();
    }

    private List<String> warnings(String label, String value) {
        ServiceSpec web = Specs.labels(Specs.service("demo_web"), label, value);
        ServiceSpec inStack =
                web.withContainer(web.container().withLabels(Immutable.sorted(Map.of(Namespace.LABEL, "demo"))));
        return deploys.deploy(Specs.stack("demo", inStack, Specs.service("demo_exporter")))
                .warnings();
    }
}
