package io.stackctl.wire;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.PlanMessage;
import io.stackctl.wire.proto.PlanStepMessage;
import io.stackctl.wire.proto.ServiceMessage;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.StackMessage;
import io.stackctl.wire.proto.TaskMessage;
import java.util.SortedMap;

/**
 * Decodes a manager's responses to the CLI. The manager has already removed the fields that the CLI does not know
 * ({@link ReaderFormat}), so the check for unknown fields is skipped: loading the protobuf descriptors that it needs
 * would take longer than most CLI commands do in total.
 */
public final class ResponseCodec {
    private ResponseCodec() {}

    public static Stack stack(StackMessage message) throws DecodeException {
        return Decoding.decodeValues(message, StackCodec::read);
    }

    public static Service service(ServiceMessage message) throws DecodeException {
        return Decoding.decodeValues(message, ServiceCodec::read);
    }

    public static ServiceSpec spec(ServiceSpecMessage message) throws DecodeException {
        return Decoding.decodeValues(message, SpecCodec::read);
    }

    public static Task task(TaskMessage message) throws DecodeException {
        return Decoding.decodeValues(message, TaskCodec::read);
    }

    public static StackPlan plan(PlanMessage message) throws DecodeException {
        return Decoding.decodeValues(message, PlanCodec::read);
    }

    public static PlanStep step(PlanStepMessage message) throws DecodeException {
        return Decoding.decodeValues(message, PlanCodec::read);
    }

    public static DataLoss dataLoss(DataLossMessage message) throws DecodeException {
        return Decoding.decodeValues(message, PlanCodec::read);
    }

    public static Node node(NodeMessage message) throws DecodeException {
        return Decoding.decodeValues(message, NodeCodec::read);
    }

    /** The registry's error for each image whose digest could not be resolved. */
    public static SortedMap<String, String> unresolvedImages(PlanMessage plan) throws DecodeException {
        return Pairs.fromMessages(plan.getUnresolvedImagesList());
    }
}
