package io.stackctl.cli.client.connection;

import io.stackctl.compose.ComposeLoader;

/** Preloads the classes for validating compose files, while the command connects or reads its files. */
public final class ClassPreloading {
    private ClassPreloading() {}

    public static void loadForFiles() {
        var _ = Preload.begin(() -> {
            ComposeLoader.prepare();
            return true;
        });
    }
}
