package io.stackctl.node.engineapi.http;

/** A request names a container by a name that several containers have. */
public final class AmbiguousName extends Exception {
    private static final long serialVersionUID = 1;

    public AmbiguousName(String message) {
        super(message);
    }
}
