package io.stackctl.storage;

/** The names under which replaced data is kept. */
public final class KeptNames {
    /** Separates a volume's name from the time, in the name under which a restore keeps the replaced data. */
    public static final String REPLACED_INFIX = ".replaced-";

    private KeptNames() {}
}
