package io.stackctl.e2e;

import java.util.List;
import java.util.Locale;

/** The steps in the life of a project, in order. */
enum LifeStep {
    FIRST_START(Action.UP),
    NO_CHANGE(Action.UP),
    CHANGED_CODE("code-1", "code-2"),
    CHANGED_CONFIG("config-1", "config-2"),
    CHANGED_VARIABLE("variable-1", "variable-2"),
    FAILING_MIGRATION("migration-1", "migration-broken"),
    REPAIRED_MIGRATION("migration-broken", "migration-2"),
    COMMANDS(Action.COMMANDS),
    CRASH(Action.CRASH),
    UP_AFTER_CRASH(Action.UP),
    REBOOT(Action.REBOOT),
    UP_AFTER_REBOOT(Action.UP),
    STOP(Action.STOP),
    START(Action.START),
    REMOVAL(Action.REMOVE),
    UP_AFTER_REMOVAL(Action.UP),
    REMOVAL_WITH_VOLUMES(Action.REMOVE_WITH_VOLUMES),
    UP_WITHOUT_VOLUMES(Action.UP);

    enum Action {
        UP,
        COMMANDS,
        CRASH,
        REBOOT,
        STOP,
        START,
        REMOVE,
        REMOVE_WITH_VOLUMES
    }

    final Action action;

    /** The word that the step replaces in the project's files, or empty. */
    final String before;

    final String after;

    LifeStep(Action action) {
        this.action = action;
        this.before = "";
        this.after = "";
    }

    LifeStep(String before, String after) {
        this.action = Action.UP;
        this.before = before;
        this.after = after;
    }

    /** A shape skips the steps that would only repeat an earlier one. */
    boolean appliesTo(ProjectShape shape) {
        return switch (this) {
            case CHANGED_CODE, CHANGED_CONFIG, CHANGED_VARIABLE, FAILING_MIGRATION -> shape.mentions(before);
            case REPAIRED_MIGRATION -> FAILING_MIGRATION.appliesTo(shape);
            case COMMANDS -> !shape.lines("commands").isEmpty();
            case CRASH, UP_AFTER_CRASH -> !shape.lines("crash").isEmpty();
            case REMOVAL_WITH_VOLUMES, UP_WITHOUT_VOLUMES -> shape.mentions("records");
            case FIRST_START, NO_CHANGE, REBOOT, UP_AFTER_REBOOT, STOP, START, REMOVAL, UP_AFTER_REMOVAL -> true;
        };
    }

    /** The position in the life, starting at 1. */
    int number() {
        return List.of(values()).indexOf(this) + 1;
    }

    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
