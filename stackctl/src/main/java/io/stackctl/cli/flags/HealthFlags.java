package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.single;
import static io.stackctl.cli.flags.Flag.toggle;

import java.util.List;
import java.util.Optional;

/** The health check flags. */
final class HealthFlags {
    private HealthFlags() {}

    static List<Flag> common() {
        return List.of(
                toggle("--no-healthcheck", "Disable any container-specified HEALTHCHECK", (draft, on) -> {
                    if (on) {
                        draft.container.health.disable();
                    }
                }),
                single(
                        "--health-cmd",
                        "COMMAND",
                        "Command to run to check health",
                        (draft, value) -> draft.container.health.enable().test =
                                value.isEmpty() ? List.of() : List.of("CMD-SHELL", value)),
                single(
                        "--health-interval",
                        "DURATION",
                        "Time between health checks (ms|s|m|h)",
                        (draft, value) ->
                                draft.container.health.enable().interval = Optional.of(Values.interval(value))),
                single(
                        "--health-timeout",
                        "DURATION",
                        "Maximum time to allow one health check to run (ms|s|m|h)",
                        (draft, value) ->
                                draft.container.health.enable().timeout = Optional.of(Values.interval(value))),
                single(
                        "--health-retries",
                        "N",
                        "Consecutive health check failures needed to report unhealthy",
                        (draft, value) -> draft.container.health.enable().retries = Optional.of(Values.count(value))),
                single(
                        "--health-start-period",
                        "DURATION",
                        "Time for the container to initialize before health check failures count (ms|s|m|h)",
                        (draft, value) ->
                                draft.container.health.enable().startPeriod = Optional.of(Values.interval(value))),
                single(
                        "--health-start-interval",
                        "DURATION",
                        "Time between health checks during the start period (ms|s|m|h)",
                        (draft, value) ->
                                draft.container.health.enable().startInterval = Optional.of(Values.interval(value))));
    }
}
