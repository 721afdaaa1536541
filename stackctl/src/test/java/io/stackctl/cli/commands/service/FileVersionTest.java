package io.stackctl.cli.commands.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.SpecDiff;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.Subject;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.ResponseCodec;
import io.stackctl.wire.proto.FieldChangeMessage;
import io.stackctl.wire.proto.PlanMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class FileVersionTest {
    @Test
    void aChangedImageAndSecretAreFoundWhateverThePlanCallsThem() throws DecodeException {
        assertFindsChanges(plan(field -> field.setField("the " + field.getField())));
    }

    private static void assertFindsChanges(StackPlan plan) {
        assertThat(FileVersion.changedImage(plan, "web")).contains("web:2");
        assertThat(RunContents.planChanges(plan, "web", ContentKind.SECRET, "key"))
                .isTrue();
        assertThat(RunContents.planChanges(plan, "web", ContentKind.CONFIG, "site"))
                .isTrue();
        assertThat(RunContents.planChanges(plan, "web", ContentKind.CONFIG, "key"))
                .isFalse();
        assertThat(RunContents.planChanges(plan, "db", ContentKind.SECRET, "key"))
                .isFalse();
    }

    private static StackPlan plan(Consumer<FieldChangeMessage.Builder> edit) throws DecodeException {
        var change = new PlanStep.Change(
                new Subject(ObjectKind.SERVICE, "web", "id"),
                SpecDiff.between(web("1"), web("2")).fields(),
                new Effect.Scaled(1, 1));
        var step = PlanCodec.toMessage(change).toBuilder();
        step.getChangesBuilderList().forEach(edit);
        return ResponseCodec.plan(PlanMessage.newBuilder().addSteps(step).build());
    }

    private static ServiceSpec web(String version) {
        ServiceSpec spec = NewService.of("web", "web:" + version);
        return spec.withContainer(spec.container().withFiles(file("key", version), file("site", version)));
    }

    private static List<FileReference> file(String name, String version) {
        return List.of(new FileReference(name, Optional.of(new ContentVersion(version)), "/" + name, "0", "0", 0444));
    }
}
