package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.DataLoss;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.PlanMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataLossWarningsTest {
    private static final DataLoss LOSS = new DataLoss(
            DataLoss.Kind.DETACHED, "shop_db", "/data", "shop_data", List.of("n1"), "it is unmounted", "undo");
    private static final String WARNING = "data loss: " + LOSS.message();

    @Test
    void onlyAnOlderClientGetsTheLossesOfADeployAsWarnings() {
        var reply =
                DeployReply.newBuilder().addDataLoss(PlanCodec.toMessage(LOSS)).build();

        assertThat(FieldFormats.withoutNewerFields(DataLossWarnings.addTo(reply, 7), 7))
                .isEqualTo(DeployReply.newBuilder().addWarnings(WARNING).build());
        assertThat(DataLossWarnings.addTo(reply, 8)).isSameAs(reply);
    }

    @Test
    void aPlanGetsThemUnlessTheClientMayRejectWarnings() {
        var plan =
                PlanMessage.newBuilder().addDataLoss(PlanCodec.toMessage(LOSS)).build();

        assertThat(DataLossWarnings.addTo(plan, 7))
                .isEqualTo(plan.toBuilder().addWarnings(WARNING).build());
        assertThat(DataLossWarnings.addTo(plan, 1)).isSameAs(plan);
    }
}
