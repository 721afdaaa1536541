package io.stackctl.node.agent.probe;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.ComposeBind;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.project.Placeholders;
import io.stackctl.wire.proto.ComposeBindMessage;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the directories on this host in which a project may have data from its time under Compose. */
final class ComposeDirectories {
    private static final int MAX_BINDS = 256;
    private static final Logger LOG = LoggerFactory.getLogger(ComposeDirectories.class);

    private enum Content {
        FILES,
        NONE,
        UNKNOWN
    }

    private final Supplier<Optional<EngineVolumes>> engine;
    private final PathChecks paths;

    ComposeDirectories(Supplier<Optional<EngineVolumes>> engine, PathChecks paths) {
        this.engine = engine;
        this.paths = paths;
    }

    /** A directory that a container of Compose binds is reported unless it is known to be empty. */
    void addTo(HostReport.Builder report, HostQuery query) {
        report.addAllFilledDirectories(
                paths.filter(query.getDirectoriesList(), path -> content(path) == Content.FILES));
        List<ComposeBind> binds = query.getComposeProject().isEmpty() ? List.of() : binds(query.getComposeProject());
        List<String> empty =
                paths.filter(binds.stream().map(ComposeBind::source).toList(), path -> content(path) == Content.NONE);
        binds.stream()
                .filter(bind -> !empty.contains(bind.source()))
                .forEach(bind -> report.addComposeBinds(ComposeBindMessage.newBuilder()
                        .setService(bind.service())
                        .setSource(bind.source())
                        .setTarget(bind.target())));
    }

    private List<ComposeBind> binds(String project) {
        try {
            Optional<EngineVolumes> volumes = engine.get();
            return volumes.isEmpty()
                    ? List.of()
                    : volumes.get().composeBinds(project).stream()
                            .distinct()
                            .limit(MAX_BINDS)
                            .toList();
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot list the containers of Compose project {}: {}", project, failure.text());
            return List.of();
        }
    }

    private static Content content(String directory) {
        try (var children = Files.list(Path.of(directory))) {
            return children.allMatch(child -> Placeholders.includes(String.valueOf(child.getFileName())))
                    ? Content.NONE
                    : Content.FILES;
        } catch (NoSuchFileException | NotDirectoryException | InvalidPathException _) {
            return Content.NONE;
        } catch (IOException | UncheckedIOException _) {
            return Content.UNKNOWN;
        }
    }
}
