package io.stackctl.cli.framework;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Describes file errors in the operating system's wording. */
public final class FileErrors {
    private FileErrors() {}

    /** Reports an unreadable file that holds a secret. Omits the path, which may be the secret itself. */
    public static CommandException unreadableSecret(String content, IOException failure) {
        var reason = switch (failure) {
            case NoSuchFileException _, AccessDeniedException _ -> reason(failure);
            case FileSystemException other -> Objects.requireNonNullElse(other.getReason(), "invalid path");
            default -> reason(failure);
        };
        return CommandException.error("cannot read the file with the " + content + ": " + reason);
    }

    public static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> {
                String message = String.valueOf(failure.getMessage());
                yield message.equalsIgnoreCase("is a directory") ? "it is a directory" : message;
            }
        };
    }
}
