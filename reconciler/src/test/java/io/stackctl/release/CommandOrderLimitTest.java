package io.stackctl.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.AcceptedCommand;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CommandStart;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Revision;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandOrderLimitTest {
    private ClusterState state =
            ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)));

    @Test
    void aRepeatedCommandIsStoredOnceAndARemovalReplacesAllEarlierOnes() {
        remember(deploy("shop", 1, "web"));
        remember(deploy("shop", 2, "worker"));
        remember(deploy("shop", 4, "web"));
        assertThat(state.acceptedCommands()).containsExactly(deploy("shop", 2, "worker"), deploy("shop", 4, "web"));

        var removal = AcceptedCommand.removal("shop", start(3));
        remember(removal);
        assertThat(state.acceptedCommands()).containsExactly(removal, deploy("shop", 4, "web"));
    }

    @Test
    void theEarliestCommandIsForgottenAtTheLimit() {
        for (int count = 0; count <= CommandOrder.MAX_REMEMBERED; count++) {
            remember(deploy("preview-" + count, count, "web"));
        }
        assertThat(state.acceptedCommands())
                .hasSize(CommandOrder.MAX_REMEMBERED)
                .doesNotContain(deploy("preview-0", 0, "web"));
    }

    private void remember(AcceptedCommand command) {
        state = state.with(CommandOrder.remember(command, state));
    }

    private static AcceptedCommand deploy(String stack, int count, String service) {
        return new AcceptedCommand(stack, start(count), AcceptedCommand.Kind.DEPLOY, List.of(service), List.of());
    }

    private static CommandStart start(int count) {
        return new CommandStart(Revision.ZERO, 1, count);
    }
}
