package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.Schedule.Overlap;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final String FILE = """
            services:
              short: {image: backup, x-schedule: "0 3 * * *", deploy: {mode: replicated-job}}
              whole:
                image: backup
                x-schedule: {cron: "*/5 * * * *", timezone: Europe/Berlin, overlap: allow, keep: 7}
                deploy: {mode: replicated-job, restart_policy: {max_attempts: 2}}
            """;

    @Test
    void bothFormsReachTheSpec() {
        assertThat(schedule(ComposeDialect.STACKCTL, "short"))
                .contains(new Schedule("0 3 * * *", "UTC", Overlap.SKIP, 3));
        assertThat(schedule(ComposeDialect.STACKCTL, "whole"))
                .contains(new Schedule("*/5 * * * *", "Europe/Berlin", Overlap.ALLOW, 7));
    }

    @Test
    void dockerTakesNoNotice() {
        assertThat(schedule(ComposeDialect.DOCKER_STACK, "whole")).isEmpty();
    }

    @Test
    void aFailedRunIsRetriedOnlyIfTheFileAsks() {
        assertThat(spec(ComposeDialect.STACKCTL, "short")
                        .orElseThrow()
                        .restart()
                        .condition())
                .isEqualTo(Restart.Condition.NONE);
        assertThat(spec(ComposeDialect.STACKCTL, "whole")
                        .orElseThrow()
                        .restart()
                        .condition())
                .isEqualTo(Restart.Condition.ANY);
        assertThat(spec(ComposeDialect.DOCKER_STACK, "short")
                        .orElseThrow()
                        .restart()
                        .condition())
                .isEqualTo(Restart.Condition.ANY);
    }

    private static Optional<Schedule> schedule(ComposeDialect dialect, String service) {
        return spec(dialect, service).flatMap(ServiceSpec::schedule);
    }

    private static Optional<ServiceSpec> spec(ComposeDialect dialect, String service) {
        Files files = MemoryFiles.of(Map.of("compose.yaml", FILE));
        var loaded = ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, dialect);
        return StackConverter.convert("demo", loaded.file().orElseThrow(), files, dialect)
                .stack()
                .orElseThrow()
                .services()
                .stream()
                .filter(spec -> spec.name().equals("demo_" + service))
                .findFirst();
    }
}
