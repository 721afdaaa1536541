package io.stackctl.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecRulesTest {
    @Test
    void aStoredServiceWithABadMountCanBeScaled() {
        var invalid = mounting("data");
        var idle = invalid.withMode(new Mode.Replicated(0));

        assertThat(SpecRules.check(invalid, Optional.empty())).hasSize(1);
        assertThat(SpecRules.check(invalid.withMode(new Mode.Replicated(3)), Optional.of(invalid)))
                .isEmpty();
        assertThat(SpecRules.check(invalid, Optional.of(idle))).isEmpty();
    }

    @Test
    void aTemplatedMountTargetIsLeftToTheNode() {
        assertThat(SpecRules.check(mounting("{{index .Service.Labels \"path\"}}"), Optional.empty()))
                .isEmpty();
    }

    private static ServiceSpec mounting(String target) {
        var web = NewService.of("web", "app:1");
        return web.withContainer(web.container()
                .withMounts(List.of(new MountSpec.Tmpfs(target, false, 0, Optional.empty(), List.of()))));
    }

    @Test
    void aServiceThatAlreadyHasAProblemCanBeScaled() {
        var valid = NewService.of("web", "app:1");
        var invalid = valid.withSchedule(Optional.of(new Schedule("0 3 * * *", "UTC", Schedule.Overlap.SKIP, 1)));

        assertThat(SpecRules.check(invalid, Optional.of(valid))).hasSize(1);
        assertThat(SpecRules.check(invalid.withMode(new Mode.Replicated(0)), Optional.of(invalid)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{slice .Node.Hostname 0 40}}",
                "{{with .Node}}{{.Hostname}}{{end}}",
                "{{or .Task.Slot .Unknown}}",
                "{{if eq .Task.Slot \"1\"}}{{.Unknown}}{{end}}",
                "{{.Service.Labels.any}}",
                "{{\"{{\"}} .Unknown }}"
            })
    void aTemplateThatSomeTaskCanExpandIsAccepted(String text) {
        assertThat(TemplateRules.checkContent(text, false)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{if .Unknown}}{{end}}",
                "{{range .Unknown}}{{end}}",
                "{{print (len .Task.Unknown)}}",
                "{{or .Unknown 1}}"
            })
    void anUnknownFieldThatIsAlwaysReadIsRefused(String text) {
        assertThat(TemplateRules.checkContent(text, false).orElseThrow()).contains("field Unknown");
    }
}
