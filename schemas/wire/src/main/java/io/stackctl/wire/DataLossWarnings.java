package io.stackctl.wire;

import com.google.protobuf.Message;
import io.stackctl.cluster.format.Feature;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.PlanMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies a deploy plan's data loss entries into its warnings, for a client that is too old to read the data loss field.
 */
public final class DataLossWarnings {
    private DataLossWarnings() {}

    /**
     * {@code clientFormat} is the highest log format version that the client supports. For format 1, a plan gets no warnings,
     * because such a client may reject them.
     */
    public static Message addTo(Message response, int clientFormat) {
        if (!Feature.DATA_LOSS_FIELD.existsIn(clientFormat) && response instanceof DeployReply reply) {
            return reply.toBuilder()
                    .addAllWarnings(warnings(reply.getDataLossList()))
                    .build();
        }
        if (!Feature.DATA_LOSS_FIELD.existsIn(clientFormat)
                && clientFormat > 1
                && response instanceof PlanMessage plan) {
            return plan.toBuilder()
                    .addAllWarnings(warnings(plan.getDataLossList()))
                    .build();
        }
        return response;
    }

    private static List<String> warnings(List<DataLossMessage> losses) {
        var warnings = new ArrayList<String>();
        for (var loss : losses) {
            try {
                warnings.add("data loss: " + PlanCodec.read(loss).message());
            } catch (DecodeException _) {
                // A newer leader sent a kind of data loss that this forwarding manager does not know, so use the raw
                // fields.
                warnings.add("data loss: " + loss.getService() + ": " + loss.getCause());
            }
        }
        return warnings;
    }
}
