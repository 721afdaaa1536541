package io.stackctl.backup;

/** Why a restore cannot be planned, with a remedy. */
public final class RestoreRefusal extends Exception {
    private static final long serialVersionUID = 1;

    RestoreRefusal(String message) {
        super(message);
    }
}
