package io.stackctl.cli;

/** A command's argument is missing, and no project supplies it. The lookup may need the cluster, so it must not be repeated. */
final class NoProjectException extends Exception {
    private static final long serialVersionUID = 1L;
}
