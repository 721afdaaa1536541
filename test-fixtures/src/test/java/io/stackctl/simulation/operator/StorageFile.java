package io.stackctl.simulation.operator;

import com.google.protobuf.ByteString;
import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.Files;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.convert.StackConverter;
import io.stackctl.simulation.engine.Images;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The compose file that {@link StorageScenario} edits: one service with one mount. The real loader reads it. */
final class StorageFile {
    enum Kind {
        /** A {@code VOLUME} of the image. */
        IMAGE(""),
        ANONYMOUS("type: volume"),
        HOST("type: bind, source: /srv/shop"),
        /** A project's bound file. */
        FILE("type: bind, source: ./settings, x-bind: sync"),
        /** A project's bound directory with files. */
        DIRECTORY("type: bind, source: ./site, x-bind: sync");

        private final String mount;

        Kind(String mount) {
            this.mount = mount;
        }

        boolean isOfProject() {
            return this == FILE || this == DIRECTORY;
        }
    }

    enum Setting {
        CONCURRENT,
        DISPOSABLE,
        READ_ONLY,
        START_FIRST,
        UNMOUNTED
    }

    static final String STACK = "shop";
    static final String SERVICE = "shop_app";

    final Kind kind;
    final Set<Setting> settings = EnumSet.noneOf(Setting.class);
    String behavior = "good";
    Images.Writes writes = Images.Writes.NEVER;
    int version = 1;
    int replicas = 1;

    /** The only node that the constraints allow; empty for any. */
    String node = "";

    private final Path project;

    /** @param project a directory with the file {@code settings} and the directory {@code site} */
    StorageFile(Kind kind, Path project) {
        this.kind = kind;
        this.project = project;
    }

    DeployRequest.Builder request() {
        ComposeDialect dialect = kind.isOfProject() ? ComposeDialect.PROJECT : ComposeDialect.STACKCTL;
        var files = new Files() {
            @Override
            public String workingDirectory() {
                return project.toString();
            }

            @Override
            public Content read(String path) {
                return new Content.Found(text().getBytes(StandardCharsets.UTF_8));
            }
        };
        ComposeFile file = ComposeLoader.load(List.of("compose.yml"), Environment.of(Map.of()), files, dialect)
                .file()
                .orElseThrow();
        StackSpec stack =
                StackConverter.convert(STACK, file, files, dialect).stack().orElseThrow();
        var request = DeployRequest.newBuilder()
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_ALWAYS)
                .setKeep(10);
        if (kind.isOfProject()) {
            ProjectBinds.Result binds = ProjectBinds.resolve(file, stack, project);
            stack = binds.stack().orElseThrow();
            binds.archives()
                    .forEach((name, archive) -> request.addConfigContents(NamedContentMessage.newBuilder()
                            .setName(name)
                            .setContent(ByteString.copyFrom(archive.toArray()))));
        }
        return request.setStack(SpecCodec.toMessage(stack));
    }

    private String text() {
        boolean mounts = kind != Kind.IMAGE && !settings.contains(Setting.UNMOUNTED);
        String mount = "{%s, target: %s, read_only: %s, x-concurrent: %s}"
                .formatted(
                        kind.mount,
                        Images.DATA,
                        settings.contains(Setting.READ_ONLY),
                        settings.contains(Setting.CONCURRENT));
        var labels = new ArrayList<String>();
        if (settings.contains(Setting.DISPOSABLE)) {
            labels.add(MountSpec.Volume.DISPOSABLE_LABEL + "=true");
        }
        if (settings.contains(Setting.CONCURRENT) && kind == Kind.IMAGE) {
            labels.add("'" + ConcurrentMounts.key(Images.DATA) + "=true'");
        }
        return """
                services:
                  app:
                    image: %s%s%s:%d
                    ports: ["8080:80"]
                    volumes: [%s]
                    deploy: {replicas: %d, labels: %s, placement: {constraints: [%s]}, restart_policy: {condition: any}%s}
                """.formatted(
                        behavior,
                        writes.marker(),
                        kind == Kind.IMAGE ? Images.WITH_VOLUME : "",
                        version,
                        mounts ? mount : "",
                        replicas,
                        labels,
                        node.isEmpty() ? "" : "node.hostname == " + node,
                        settings.contains(Setting.START_FIRST) ? ", update_config: {order: start-first}" : "");
    }
}
