package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.engineapi.http.ApiPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryParametersTest {
    @ParameterizedTest
    @CsvSource({"io.stackctl.task,true", "com.docker.swarm.task.id,true", "team,false"})
    void isTaskSelectsByTheLabelsOfTasks(String label, boolean isTask) throws ApiException {
        var container = Bodies.JSON.createObjectNode();
        container.putObject("Labels").put(label, "a");
        assertThat(TaskFilter.of(List.of("true")).orElseThrow().matches(container))
                .isEqualTo(isTask);
        assertThat(TaskFilter.of(List.of("false")).orElseThrow().matches(container))
                .isEqualTo(!isTask);
    }

    @Test
    void anUnclearBooleanIsRefused() {
        assertThatThrownBy(() -> TaskFilter.of(List.of("maybe"))).hasMessageContaining("is-task");
        assertThatThrownBy(() -> TaskFilter.of(List.of("true", "false"))).hasMessageContaining("is-task");
        assertThatThrownBy(() -> StrictFlag.of(query("status", "maybe"), "status"))
                .hasMessageContaining("invalid value for status");
    }

    @Test
    void aNegativeTailIsRefused() throws ApiException {
        assertThatThrownBy(() -> LogCalls.tail(query("tail", "-1"))).hasMessageContaining("negative tail");
        assertThat(LogCalls.tail(query("tail", "0"))).hasValue(0);
    }

    private static ApiPath query(String name, String value) {
        return new ApiPath(Optional.empty(), List.of(), Map.of(name, List.of(value)));
    }
}
