package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceWritesTest {
    @Test
    void aNameThatDiffersOnlyInCaseIsTaken() throws ApiException {
        ServiceWrites.rejectNameInOtherCase("Web", Stream.of("web2"));
        assertThatThrownBy(() -> ServiceWrites.rejectNameInOtherCase("Web", Stream.of("web")))
                .hasMessageContaining("service Web already exists");
    }

    @Test
    void anEmptyIdResolvesToNothing() {
        var names = new StateNames(ClusterState.EMPTY);
        assertThat(names.secret("")).isEmpty();
        assertThat(names.config("")).isEmpty();
        assertThat(names.network("")).isEmpty();
    }
}
