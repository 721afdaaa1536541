package io.stackctl.cli.framework;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** Describes file errors in the operating system's wording. */
public final class FileErrors {
    private FileErrors() {}

    /** Reports an unreadable file that holds a secret. Omits a path that may be the secret itself. */
    public static CommandException unreadableSecret(String content, IOException failure) {
        var reason = switch (failure) {
            case NoSuchFileException _, AccessDeniedException _ -> reason(failure);
            case FileSystemException other -> Objects.requireNonNullElse(other.getReason(), "invalid path");
            default -> reason(failure);
        };
        var file = failure instanceof FileSystemException named ? named.getFile() : null;
        var subject = file != null && isClearlyPath(Path.of(file)) ? file : "the file with the " + content;
        return CommandException.error("cannot read " + subject + ": " + reason);
    }

    /** A slash proves nothing, because base64 and URLs have them too. */
    private static boolean isClearlyPath(Path path) {
        var parent = path.getParent();
        if (parent != null && parent.getNameCount() > 0) {
            return Files.isDirectory(parent);
        }
        return Files.exists(path) || path.toString().matches("[\\w./-]+\\.(txt|pem|crt|key|env|conf|json|ya?ml)");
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
