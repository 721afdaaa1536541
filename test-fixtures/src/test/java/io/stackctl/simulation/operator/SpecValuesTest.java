package io.stackctl.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.ServiceSpec;
import org.junit.jupiter.api.Test;

class SpecValuesTest {
    /** Another name is another service. The cluster sets the other fields. */
    private static final String NOT_EDITABLE = "name|repairs|submitted\\..*|container\\.(secrets|configs)\\.version.*";

    @Test
    void everyFieldOfAServiceHasAGenerator() {
        assertThat(SpecFields.paths().stream().filter(path -> !path.matches(NOT_EDITABLE)))
                .as("the fields of ServiceSpec; add the values of a new one to SpecValues")
                .containsExactlyInAnyOrderElementsOf(SpecValues.paths());
    }

    @Test
    void everyValueGivesAnotherSpec() {
        ServiceSpec spec = SpecBuilder.service("web").build();
        for (String path : SpecValues.paths()) {
            assertThat(SpecValues.of(path).stream()
                            .map(text -> SpecFields.with(spec, path, SpecValues.parse(path, text))))
                    .as(path)
                    .hasSizeGreaterThan(1)
                    .doesNotHaveDuplicates();
        }
    }
}
