package io.stackctl.wire;

import io.stackctl.cluster.DeployInput;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.wire.proto.DeployInputKindMessage;
import io.stackctl.wire.proto.DeployInputMessage;
import io.stackctl.wire.proto.ReportedInputsMessage;
import io.stackctl.wire.proto.ServiceInputsMessage;
import java.util.List;
import java.util.SortedMap;

/** Converts the files and variables that a deploy read to and from messages. */
public final class InputCodec {
    private static final EnumTable<DeployInput.Kind, DeployInputKindMessage> KIND =
            EnumTable.of(DeployInput.Kind.class, DeployInputKindMessage.class, "DEPLOY_INPUT_KIND_");

    private InputCodec() {}

    public static ReportedInputsMessage toMessage(ReportedInputs inputs) {
        var message = ReportedInputsMessage.newBuilder()
                .addAllSupplied(toMessages(inputs.supplied()))
                .addAllMissing(toMessages(inputs.missing()))
                .addAllExistingFiles(inputs.existingFiles())
                .setOverrideLooksNew(inputs.overrideLooksNew())
                .addAllTrackedFiles(inputs.trackedFiles())
                .addAllDefaultedVariables(inputs.absent().defaulted())
                .addAllUndefinedVariables(inputs.absent().undefined())
                .addAllEmptiedVariables(inputs.absent().emptied())
                .addAllOverridePorts(inputs.overridePorts());
        inputs.source().map(DeployRecordCodec::toMessage).ifPresent(message::setSource);
        return message.build();
    }

    public static ReportedInputs fromMessage(ReportedInputsMessage message) throws DecodeException {
        return Decoding.decode(
                message,
                inputs -> new ReportedInputs(
                        read(inputs.getSuppliedList()),
                        read(inputs.getMissingList()),
                        inputs.getExistingFilesList(),
                        inputs.getOverrideLooksNew(),
                        inputs.getTrackedFilesList(),
                        new ReportedInputs.AbsentVariables(
                                inputs.getDefaultedVariablesList(),
                                inputs.getUndefinedVariablesList(),
                                inputs.getEmptiedVariablesList()),
                        inputs.getOverridePortsList(),
                        Decoding.when(inputs.hasSource(), inputs.getSource(), DeployRecordCodec::read)));
    }

    static List<ServiceInputsMessage> toMessages(SortedMap<String, List<DeployInput>> byService) {
        return byService.entrySet().stream()
                .map(entry -> ServiceInputsMessage.newBuilder()
                        .setService(entry.getKey())
                        .addAllInputs(entry.getValue().stream()
                                .map(InputCodec::toMessage)
                                .toList())
                        .build())
                .toList();
    }

    static SortedMap<String, List<DeployInput>> read(List<ServiceInputsMessage> messages) throws DecodeException {
        return Decoding.toMap(
                messages,
                ServiceInputsMessage::getService,
                row -> Decoding.each(row.getInputsList(), InputCodec::input));
    }

    private static DeployInputMessage toMessage(DeployInput input) {
        return DeployInputMessage.newBuilder()
                .setKind(KIND.toMessage(input.kind()))
                .setName(input.name())
                .addAllSettings(input.settings())
                .build();
    }

    private static DeployInput input(DeployInputMessage message) throws DecodeException {
        return new DeployInput(KIND.fromMessage(message.getKind()), message.getName(), message.getSettingsList());
    }
}
