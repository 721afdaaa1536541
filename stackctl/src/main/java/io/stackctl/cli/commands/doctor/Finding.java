package io.stackctl.cli.commands.doctor;

/**
 * The result of one check.
 *
 * @param check the short name of the check
 * @param text what the check found
 * @param remedy how to fix the problem; empty if the check passed
 */
public record Finding(Level level, String check, String text, String remedy) {
    /** The severity of a finding. */
    public enum Level {
        OK,
        /** Works now, but may fail later. */
        WARN,
        /** Does not work. */
        FAIL
    }

    /**
     * The display name of the check. The values of {@link #check} cannot change because scripts depend on them, so
     * unclear ones are translated here.
     */
    String title() {
        return check.equals("ways") ? "manager connectivity" : check.replaceFirst("^way ", "connection from ");
    }

    public static Finding ok(String check, String text) {
        return new Finding(Level.OK, check, text, "");
    }

    public static Finding warn(String check, String text, String remedy) {
        return new Finding(Level.WARN, check, text, remedy);
    }

    public static Finding fail(String check, String text, String remedy) {
        return new Finding(Level.FAIL, check, text, remedy);
    }
}
