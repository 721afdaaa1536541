package io.stackctl.spec.archive;

/** An archive is damaged, or contains something that must not be unpacked. The message never includes file contents. */
@SuppressWarnings("serial")
public final class InvalidArchive extends Exception {
    public InvalidArchive(String message) {
        super(message);
    }
}
