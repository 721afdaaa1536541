package io.stackctl.cli;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Discards JDK log messages, which do not belong in a command's output. When a logger is first requested, the JDK scans
 * the class path until it has found two logger finders. The first two jars both register this class as a logger finder,
 * which avoids scanning the rest.
 */
public final class NoLogger extends System.LoggerFinder implements System.Logger {
    @Override
    public System.Logger getLogger(String name, Module module) {
        return this;
    }

    @Override
    public String getName() {
        return "none";
    }

    @Override
    public boolean isLoggable(Level level) {
        return false;
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        // Discarded.
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String format,
            @Nullable Object @Nullable ... parameters) {
        // Discarded.
    }
}
