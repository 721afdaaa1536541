package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.LegacyRestart;
import io.stackctl.compose.RestartConditions;
import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.Optional;

/** Converts update, rollback and restart policies. */
final class RolloutConverter {
    private RolloutConverter() {}

    static Rollout update(Deploy deploy, ComposeDialect dialect) {
        Rollout defaults = defaults(dialect);
        return deploy.update().map(declared -> rollout(declared, defaults)).orElse(defaults);
    }

    /** Unlike in Docker, the order defaults to that of updates, so that a rollback is as available as an update. */
    static Rollout rollback(Deploy deploy, ComposeDialect dialect) {
        Rollout update = update(deploy, dialect);
        Rollout defaults = dialect == ComposeDialect.DOCKER_STACK || update.orderUnset()
                ? defaults(dialect)
                : defaults(dialect).withOrder(update.order());
        return deploy.rollback().map(declared -> rollout(declared, defaults)).orElse(defaults);
    }

    private static Rollout defaults(ComposeDialect dialect) {
        return dialect == ComposeDialect.DOCKER_STACK ? Defaults.ROLLOUT : Defaults.ROLLOUT.withUnset(true, true);
    }

    private static Rollout rollout(Deploy.Rollout declared, Rollout defaults) {
        return new Rollout(
                declared.parallelism().map(RolloutConverter::toInt).orElse(defaults.parallelism()),
                declared.delay().map(Located::value).orElse(defaults.delay()),
                declared.monitor()
                        .map(Located::value)
                        .filter(monitor -> !monitor.isZero())
                        .orElse(defaults.monitor()),
                declared.maxFailureRatio()
                        .map(ratio -> Math.clamp(ratio.value(), 0, 1))
                        .orElse(defaults.maxFailureRatio()),
                EnumKeywords.constant(
                        List.of(Rollout.OnFailure.values()), declared.failureAction(), defaults.onFailure()),
                EnumKeywords.constant(List.of(Rollout.Order.values()), declared.order(), defaults.order()),
                defaults.onFailureUnset()
                        && declared.failureAction()
                                .filter(action -> !action.value().isEmpty())
                                .isEmpty(),
                defaults.orderUnset()
                        && declared.order()
                                .filter(order -> !order.value().isEmpty())
                                .isEmpty());
    }

    /** Uses {@code deploy.restart_policy}, then the legacy {@code restart}, then the default. */
    static Restart restart(Service service, ComposeDialect dialect) {
        boolean asDocker = dialect == ComposeDialect.DOCKER_STACK;
        Restart defaults = !asDocker && service.schedule().isPresent() ? Defaults.SCHEDULED_RESTART : Defaults.RESTART;
        return service.deploy()
                .restartPolicy()
                .map(RolloutConverter::restart)
                .or(() -> service.restart()
                        .map(Located::value)
                        .flatMap(LegacyRestart::parse)
                        .flatMap(RolloutConverter::restart)
                        // docker stack ignores `restart: no`.
                        .filter(legacy -> !asDocker || legacy.condition() != Restart.Condition.NONE))
                .orElse(defaults);
    }

    private static Restart restart(Deploy.RestartPolicy policy) {
        Restart defaults = Defaults.RESTART;
        return new Restart(
                EnumKeywords.constant(
                        List.of(Restart.Condition.values()),
                        policy.condition().map(RestartConditions::canonical),
                        defaults.condition()),
                policy.delay().map(Located::value).orElse(defaults.delay()),
                policy.maxAttempts().map(RolloutConverter::toInt).orElse(defaults.maxAttempts()),
                policy.window().map(Located::value).orElse(defaults.window()));
    }

    private static Optional<Restart> restart(LegacyRestart legacy) {
        Restart defaults = Defaults.RESTART;
        return legacy.condition()
                .map(condition -> new Restart(condition, defaults.delay(), legacy.attempts(), defaults.window()));
    }

    /** Clamps a count to the int range. */
    static int toInt(long number) {
        return (int) Math.min(number, Integer.MAX_VALUE);
    }
}
