package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliberateDifferenceTest {
    @Test
    void theManualListsEveryDifferenceThatTheComparisonAccepts() throws IOException {
        var manual = Files.readString(Path.of("..", "docs", "reference", "project-reference.md"));

        assertThat(DeliberateDifference.ALL)
                .allSatisfy(difference -> assertThat(manual).contains("\n| " + difference.topic() + " |"));
        assertThat(Stream.concat(CommandScenario.everyday().stream(), CommandScenario.migrations().stream())
                        .flatMap(scenario -> scenario.steps().stream())
                        .flatMap(step -> step.topic().stream()))
                .isNotEmpty()
                .allSatisfy(topic -> assertThat(manual).contains("\n| " + topic + " |"));
    }

    @Test
    void theManualListsEveryDifferenceOfARunningContainer() throws IOException {
        String projects = Files.readString(Path.of("..", "docs", "reference", "project-reference.md"));
        String stacks = Files.readString(Path.of("..", "docs", "reference", "differences.md"));

        assertThat(DeliberateDifference.OF_PROJECT_CONTAINERS)
                .allMatch(difference -> projects.contains("\n| " + difference.topic() + " |"));
        assertThat(DeliberateDifference.OF_STACK_CONTAINERS)
                .allMatch(difference -> stacks.contains("\n| " + difference.topic() + " |"));
    }
}
