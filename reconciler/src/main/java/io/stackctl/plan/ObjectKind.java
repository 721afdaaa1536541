package io.stackctl.plan;

/** The kind of object that a plan step concerns. */
public enum ObjectKind {
    NETWORK("network"),
    SECRET("secret"),
    CONFIG("config"),
    SERVICE("service"),
    STACK("stack");

    private final String text;

    ObjectKind(String text) {
        this.text = text;
    }

    /** The display name, such as {@code service}. */
    public String text() {
        return text;
    }
}
