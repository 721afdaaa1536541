package io.stackctl.corpus;

import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.EnvironmentFiles;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.StackSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** What a deploy makes of the files of a case. */
sealed interface CorpusStack {
    String NAME = "stk";

    record Read(StackSpec spec, ComposeLoader.Loaded loaded) implements CorpusStack {}

    record Unreadable(List<Diagnostic> errors) implements CorpusStack {}

    static CorpusStack asPlainStack(CorpusCase one) {
        var loaded = ComposeLoader.load(one.names(), one.environment(), one.files(), ComposeDialect.STACKCTL);
        return convert(loaded, one.files(), ComposeDialect.STACKCTL);
    }

    /** Reads a case from a public repository. The files that the corpus lacks are stubs, some in {@code directory}. */
    static CorpusStack asProject(CorpusCase one, Path directory) throws IOException {
        var source = CorpusReader.DIRECTORY.resolve("cases").resolve(one.id().replace("+env", ""));
        var files = new Stubbed(source, directory);
        var environment = EnvironmentFiles.read(one.names(), List.of(), one.environment(), files)
                .environment();
        var loaded = ComposeLoader.load(one.names(), environment, files, ComposeDialect.PROJECT);
        var converted = convert(loaded, files, ComposeDialect.PROJECT);
        if (!(converted instanceof Read read)) {
            return converted;
        }
        var file = loaded.file().orElseThrow();
        stubBinds(file, directory);
        var binds = ProjectBinds.resolve(file, read.spec(), directory);
        return binds.stack().isEmpty()
                ? new Unreadable(binds.diagnostics().errors())
                : new Read(binds.stack().get(), loaded);
    }

    private static CorpusStack convert(
            ComposeLoader.Loaded loaded, io.stackctl.compose.Files files, ComposeDialect dialect) {
        if (loaded.file().isEmpty()) {
            return new Unreadable(loaded.diagnostics().errors());
        }
        var converted = StackConverter.convert(NAME, loaded.file().get(), files, dialect);
        return converted.stack().isEmpty()
                ? new Unreadable(converted.diagnostics().errors())
                : new Read(converted.stack().get(), loaded);
    }

    /** A read-only source, or one that is named like a file, would be in the project's repository. */
    private static void stubBinds(ComposeFile file, Path directory) throws IOException {
        var mounts = file.services().values().stream()
                .flatMap(service -> service.mounts().stream())
                .filter(mount ->
                        mount.type().value().equals("bind") && mount.source().isPresent())
                .sorted(Comparator.comparingInt(
                        mount -> -mount.source().orElseThrow().value().length()))
                .toList();
        for (var mount : mounts) {
            var path = Path.of(mount.source().orElseThrow().value()).normalize();
            if (path.startsWith(directory.resolve("../../..").normalize()) && !Files.exists(path)) {
                boolean named = path.getFileName().toString().matches(".*\\.(?!d$)\\w+|\\w+file");
                if (named || mount.readOnly()) {
                    var stub = named ? path : path.resolve("stub");
                    Files.createDirectories(stub.getParent());
                    Files.writeString(stub, "stub\n");
                }
            }
        }
    }

    /** The files of a case, shown in another directory. A missing file has one comment line. */
    record Stubbed(Path source, Path directory) implements io.stackctl.compose.Files {
        @Override
        public String workingDirectory() {
            return directory.toString();
        }

        @Override
        public Content read(String path) {
            var file = source.resolve(directory.relativize(Path.of(path))).normalize();
            try {
                if (file.startsWith(source.normalize()) && Files.isRegularFile(file)) {
                    return new Content.Found(Files.readAllBytes(file));
                }
            } catch (IOException failure) {
                return new Content.Failed(failure.toString());
            }
            return Path.of(path).equals(directory)
                    ? new Content.Failed("is a directory")
                    : new Content.Found("# stub\n".getBytes(StandardCharsets.UTF_8));
        }
    }
}
