package io.stackctl.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.option.LabelSetting;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SupportedSettingsTest {
    private static final StackSpec STACK =
            stack(Map.of("tier", "front", LabelSetting.TMPFS_OPTIONS.label("/cache"), "uid=33"));

    @Test
    void anOlderManagerGetsWhatItGotBeforeAndTheUserIsWarned() {
        var older = new SupportedSettings(12);

        assertThat(SupportedSettings.anyIn(STACK)).isTrue();
        assertThat(older.apply(STACK)).isEqualTo(stack(Map.of("tier", "front")));
        assertThat(older.warnings(STACK))
                .singleElement()
                .asString()
                .contains("`tmpfs /cache`", "uid=33", "upgrade every manager");
    }

    @Test
    void aCurrentManagerGetsTheSetting() {
        var current = new SupportedSettings(13);

        assertThat(current.apply(STACK)).isEqualTo(STACK);
        assertThat(current.warnings(STACK)).isEmpty();
    }

    private static StackSpec stack(Map<String, String> labels) {
        var web = SpecBuilder.service("demo_web").build();
        var services = List.of(web.withContainer(web.container().withLabels(new TreeMap<>(labels))));
        return new StackSpec("demo", services, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
