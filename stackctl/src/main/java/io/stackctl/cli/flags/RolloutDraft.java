package io.stackctl.cli.flags;

import io.stackctl.spec.Rollout;
import java.time.Duration;

/** A mutable update or rollback configuration that flags edit. */
final class RolloutDraft {
    int parallelism;
    Duration delay;
    Duration monitor;
    double maxFailureRatio;
    Rollout.OnFailure onFailure;
    Rollout.Order order;
    boolean onFailureUnset;
    boolean orderUnset;

    RolloutDraft(Rollout rollout) {
        parallelism = rollout.parallelism();
        delay = rollout.delay();
        monitor = rollout.monitor();
        maxFailureRatio = rollout.maxFailureRatio();
        onFailure = rollout.onFailure();
        order = rollout.order();
        onFailureUnset = rollout.onFailureUnset();
        orderUnset = rollout.orderUnset();
    }

    void setOnFailure(Rollout.OnFailure action) {
        onFailure = action;
        onFailureUnset = false;
    }

    void setOrder(Rollout.Order chosen) {
        order = chosen;
        orderUnset = false;
    }

    Rollout rollout() {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, onFailure, order, onFailureUnset, orderUnset);
    }
}
