package io.stackctl.cli.commands.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreateClusterCommandTest {
    @ParameterizedTest
    @CsvSource({"1, docs/guides/one-server.md", "2, docs/guides/production.md", "3, docs/guides/production.md"})
    void theNextStepsNameTheGuideForTheNumberOfHosts(int hostCount, String guide) {
        assertThat(CreateClusterCommand.nextSteps(hostCount)).endsWith("The guide is " + guide + ".");
        assertThat(Path.of("..", guide)).exists();
    }
}
