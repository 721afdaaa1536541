package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.operator.ListenerEdit.Fate;
import io.stackctl.simulation.operator.ListenerEdit.Layout;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Deploys a {@link ListenerEdit}, and judges the verdict in both directions. It knows only the edit, the client and the
 * manual's numbers, and must not call the reconciler's rules.
 */
public final class ListenerGuarantees {
    /** The simulated pull, stop and start of one task, and the messages between them. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(9);

    /** What the manual lets an update wait, once, for a port that may be gone on purpose. */
    private static final Duration PORT_WAIT = Duration.ofSeconds(30);

    /** The most that a node waits for a task without a health check to open any of its published ports. */
    private static final Duration FIRST_PORT_WAIT = Duration.ofSeconds(30);

    private final long seed;
    private final Coverage coverage;

    public ListenerGuarantees(long seed, Coverage coverage) {
        this.seed = seed;
        this.coverage = coverage;
    }

    /** Throws a {@link Violation} if a guarantee is broken. */
    public void check(ListenerEdit edit) {
        ServiceSpec original = edit.service(false);
        ServiceSpec edited = edit.service(true);
        var cluster = new EditedCluster(seed);
        ObservedRollout first = cluster.deploy(original, original, edit.sidecars(false))
                .orElseThrow(() -> new Violation("the baseline is refused: " + cluster.refusal()));
        cluster.runFor(Images.DEMAND_DELAY.multipliedBy(3));
        Violation.unless(first.converged() && cluster.works(edit.route()), "the baseline does not work");

        edit.loss().ifPresent(loss -> cluster.loseNodeAfter(loss.delay(), loss.node()));
        ObservedRollout deploy = cluster.deploy(original, edited, edit.sidecars(true))
                .orElseThrow(() -> new Violation("the deploy is refused: " + cluster.refusal()));
        // The node may be lost only after the release, and its tasks need time to move.
        edit.loss().ifPresent(loss -> cluster.runFor(loss.delay().plus(recovery(edit))));
        if (edit.isCorrect()) {
            checkCorrect(edit, deploy, cluster.works(edit.route()));
        } else {
            checkCutOff(edit, deploy, cluster.works(edit.route()));
        }

        ObservedRollout rollback = cluster.rollBack(edited, original)
                .orElseThrow(() -> new Violation("the rollback is refused: " + cluster.refusal()));
        Violation.unless(rollback.converged(), "the rollback fails");
        Violation.unless(cluster.works(edit.route()), "%s does not work after the rollback", edit.route());
    }

    private void checkCorrect(ListenerEdit edit, ObservedRollout deploy, boolean reachable) {
        Violation.unless(deploy.converged(), "a correct release fails");
        Violation.unless(reachable, "a correct release converges, but %s does not work", edit.route());
        Duration needed = neededTime(edit, deploy);
        Violation.unless(
                deploy.duration().compareTo(needed) <= 0,
                "a correct release takes %s, but its settings need %s",
                deploy.duration(),
                needed);
        coverage.count(edit.loss().isPresent() ? "correct with a lost node" : "correct");
        if (edit.layout() != Layout.OWN_NAMESPACE) {
            coverage.count("correct with a sidecar");
        }
    }

    private void checkCutOff(ListenerEdit edit, ObservedRollout deploy, boolean reachable) {
        if (!deploy.converged()) {
            Violation.unless(!isWorkerThatHidesItsPort(edit), "the release of a service without known clients fails");
            coverage.count("cut off and failed");
            return;
        }
        Violation.unless(!reachable, "the client survives an edit that is meant to cut it off");
        Violation.unless(
                !isConclusive(edit),
                "the release converges despite conclusive evidence, and warns %s",
                deploy.warnings());
        var port = Pattern.compile("\\bport " + edit.port() + "\\b").asPredicate();
        Violation.unless(
                deploy.warnings().stream().anyMatch(port),
                "the release cuts off its client, and warns only %s",
                deploy.warnings());
        coverage.count("cut off and warned");
    }

    /**
     * A published port has closed. Or the only listener has become unreachable on the same port, and the service has
     * known clients or an old task to keep.
     */
    private static boolean isConclusive(ListenerEdit edit) {
        boolean anotherRemains = edit.extra().isReachable() && !edit.dropsExtra();
        boolean keepsOldTask = startsFirst(edit) && edit.loss().isEmpty();
        return edit.published()
                || (becomesUnreachable(edit) && !anotherRemains && (hasKnownClients(edit) || keepsOldTask));
    }

    private static boolean isWorkerThatHidesItsPort(ListenerEdit edit) {
        return becomesUnreachable(edit) && !hasKnownClients(edit) && !startsFirst(edit);
    }

    private static boolean becomesUnreachable(ListenerEdit edit) {
        return edit.fate() == Fate.LOOPBACK || edit.fate() == Fate.IPV6_ONLY;
    }

    /** A sidecar depends on the service. Nothing in the specs shows a client that only calls the service by name. */
    private static boolean hasKnownClients(ListenerEdit edit) {
        return !edit.service(true).ports().isEmpty() || edit.layout() != Layout.OWN_NAMESPACE;
    }

    private static boolean startsFirst(ListenerEdit edit) {
        return edit.service(true).update().order() == Rollout.Order.START_FIRST;
    }

    private static Duration neededTime(ListenerEdit edit, ObservedRollout deploy) {
        Rollout update = deploy.to().update();
        int batches = Math.ceilDiv(ObservedRollout.running(deploy.before()).size(), update.parallelism());
        Duration perService = REPLACEMENT
                .plus(deploy.to().timings().drain())
                .multipliedBy(batches)
                .plus(update.delay().multipliedBy(batches - 1L))
                .plus(update.monitor());
        return perService
                .multipliedBy(services(edit))
                .plus(lacksFormerPort(edit) ? PORT_WAIT : Duration.ZERO)
                .plus(ownersOverlap(edit) && edit.published() ? FIRST_PORT_WAIT.multipliedBy(batches) : Duration.ZERO)
                .plus(edit.loss().isPresent() ? recovery(edit) : Duration.ZERO);
    }

    /** The sidecar cannot join the new owner until the old one has stopped, so the node's wait for a published port runs out. */
    private static boolean ownersOverlap(ListenerEdit edit) {
        return edit.layout() == Layout.SIDECAR_AND_OVERLAPPING_OWNERS;
    }

    private static boolean lacksFormerPort(ListenerEdit edit) {
        return edit.extra().isReachable() && (edit.dropsExtra() || edit.extra().opensOnDemand());
    }

    private static Duration recovery(ListenerEdit edit) {
        return EditedCluster.LOSS_DETECTION.plus(REPLACEMENT.multipliedBy(services(edit)));
    }

    private static int services(ListenerEdit edit) {
        return edit.layout() == Layout.OWN_NAMESPACE ? 1 : 2;
    }
}
