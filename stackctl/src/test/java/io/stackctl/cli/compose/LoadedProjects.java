package io.stackctl.cli.compose;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.model.ComposeFile;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Loads a project's file from disk, for tests outside this package. */
public final class LoadedProjects {
    private LoadedProjects() {}

    public static ComposeFile load(Path file) {
        var files = new LocalFiles(InputStream.nullInputStream());
        return ComposeLoader.load(List.of(file.toString()), Environment.of(Map.of()), files, ComposeDialect.PROJECT)
                .file()
                .orElseThrow();
    }
}
