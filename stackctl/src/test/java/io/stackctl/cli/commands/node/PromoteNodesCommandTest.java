package io.stackctl.cli.commands.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PromoteNodesCommandTest {
    @Test
    void onlyAnEvenNumberOfManagersGetsAdvice() {
        assertThat(PromoteNodesCommand.adviceOnManagers(2).orElseThrow()).contains("if either one fails");
        assertThat(PromoteNodesCommand.adviceOnManagers(3)).isEmpty();
        assertThat(PromoteNodesCommand.adviceOnManagers(4).orElseThrow()).contains("no more failures than 3");
    }
}
