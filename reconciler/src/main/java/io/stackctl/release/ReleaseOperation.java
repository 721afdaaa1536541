package io.stackctl.release;

import static io.stackctl.release.Transition.APPLY;
import static io.stackctl.release.Transition.BEGIN;
import static io.stackctl.release.Transition.CANCEL;
import static io.stackctl.release.Transition.JOIN;
import static io.stackctl.release.Transition.REFUSE;
import static io.stackctl.release.Transition.RESIZE;
import static io.stackctl.release.Transition.RESTORE;
import static io.stackctl.release.Transition.SUPERSEDE;
import static io.stackctl.release.Transition.UNDO;

/**
 * Every operation on a stack, with its transition in each state of the release. The stackctl API and the Docker API
 * both use this table, and a test compares the manual with it. Each constant lists three transitions: for {@link
 * ReleaseState#PREPARING}, for the other unfinished states, and for a release that has ended.
 */
public enum ReleaseOperation {
    /** A deploy, including each call of {@code docker stack deploy}. */
    DEPLOY(REFUSE, SUPERSEDE, BEGIN),
    PROMOTE(REFUSE, APPLY, APPLY),
    ABORT(CANCEL, UNDO, REFUSE),
    /** An unfinished rollback is continued instead. */
    ROLLBACK(CANCEL, UNDO, RESTORE),
    ROLLBACK_TO(RESTORE, RESTORE, RESTORE),
    PAUSE_OR_RESUME(APPLY, APPLY, APPLY),
    STOP_OR_START(APPLY, APPLY, APPLY),
    SCALE(RESIZE, RESIZE, APPLY),
    /** An update or rollback of one service that the release {@linkplain Release#changes changes}. */
    UPDATE_CHANGED_SERVICE(REFUSE, JOIN, APPLY),
    REMOVE_CHANGED_SERVICE(CANCEL, JOIN, APPLY),
    /** An update, rollback or removal of any other service. */
    EDIT_OTHER_SERVICE(APPLY, APPLY, APPLY),
    /** An update, scale, rollback, stop or pause of the job that runs a pre-deploy command. */
    EDIT_PRE_DEPLOY(REFUSE, REFUSE, REFUSE),
    /** The removal of a pre-deploy job before it has succeeded. */
    REMOVE_PRE_DEPLOY(CANCEL, APPLY, APPLY),
    RUN(APPLY, APPLY, APPLY),
    /** The removal of a network, secret or config. {@link ReservedSpecs} decides whether it is in use. */
    REMOVE_OBJECT(APPLY, APPLY, APPLY),
    /** A node drain, rebalance, backup or restore. None of them changes a spec. */
    DRAIN_OR_REBALANCE(APPLY, APPLY, APPLY),
    REMOVE_STACK(APPLY, APPLY, APPLY);

    private final Transition preparing;
    private final Transition unfinished;
    private final Transition ended;

    ReleaseOperation(Transition preparing, Transition unfinished, Transition ended) {
        this.preparing = preparing;
        this.unfinished = unfinished;
        this.ended = ended;
    }

    public Transition in(ReleaseState state) {
        return switch (state) {
            case PREPARING -> preparing;
            case ROLLING, CANARY, PAUSED, ROLLING_BACK -> unfinished;
            case SETTLED, FAILED -> ended;
        };
    }
}
