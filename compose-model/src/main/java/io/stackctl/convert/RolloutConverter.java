package io.stackctl.convert;

import io.stackctl.compose.LegacyRestart;
import io.stackctl.compose.RestartConditions;
import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Converts update, rollback and restart policies. */
final class RolloutConverter {
    private RolloutConverter() {}

    static Rollout rollout(Optional<Deploy.Rollout> given) {
        return given.map(RolloutConverter::rollout).orElse(Defaults.ROLLOUT);
    }

    private static Rollout rollout(Deploy.Rollout given) {
        Rollout standard = Defaults.ROLLOUT;
        return new Rollout(
                given.parallelism().map(RolloutConverter::toInt).orElse(standard.parallelism()),
                given.delay().map(Located::value).orElse(standard.delay()),
                given.monitor()
                        .map(Located::value)
                        .filter(monitor -> !monitor.isZero())
                        .orElse(standard.monitor()),
                given.maxFailureRatio()
                        .map(ratio -> Math.clamp(ratio.value(), 0, 1))
                        .orElse(standard.maxFailureRatio()),
                EnumKeywords.constant(List.of(Rollout.OnFailure.values()), given.failureAction(), standard.onFailure()),
                EnumKeywords.constant(List.of(Rollout.Order.values()), given.order(), standard.order()));
    }

    /** Uses {@code deploy.restart_policy}, then the legacy {@code restart}, then the default. */
    static Restart restart(Service service) {
        return service.deploy()
                .restartPolicy()
                .map(RolloutConverter::restart)
                .orElseGet(() -> service.restart()
                        .map(Located::value)
                        .flatMap(LegacyRestart::parse)
                        .map(RolloutConverter::restart)
                        .orElse(Defaults.RESTART));
    }

    private static Restart restart(Deploy.RestartPolicy policy) {
        Restart standard = Defaults.RESTART;
        return new Restart(
                EnumKeywords.constant(
                        List.of(Restart.Condition.values()),
                        policy.condition().map(RestartConditions::canonical),
                        standard.condition()),
                policy.delay().map(Located::value).orElse(standard.delay()),
                policy.maxAttempts().map(RolloutConverter::toInt).orElse(standard.maxAttempts()),
                policy.window().map(Located::value).orElse(standard.window()));
    }

    private static Restart restart(LegacyRestart legacy) {
        Restart standard = Defaults.RESTART;
        Duration delay = standard.delay();
        return new Restart(
                legacy.condition().orElse(standard.condition()), delay, legacy.attempts(), standard.window());
    }

    /** Clamps a count to the int range. */
    static int toInt(long number) {
        return (int) Math.min(number, Integer.MAX_VALUE);
    }
}
