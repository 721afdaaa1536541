package io.stackctl.cli.framework;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Describes file errors in the operating system's wording. */
public final class FileErrors {
    private FileErrors() {}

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
