package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.compose.ProjectSpecs;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.Files;
import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A compose file and the directory that it refers to, which together make a deploy request. */
record ComposeDirectory(Path directory, String text) implements Files {
    ComposeLoader.Loaded load(ComposeDialect dialect) {
        return ComposeLoader.load(
                List.of(STANDARD_INPUT), Environment.of(Map.of("A", "a", "B", "b", "EMPTY", "")), this, dialect);
    }

    DeployRequest.Builder request(String stack, ComposeDialect dialect) {
        var loaded = load(dialect);
        assertThat(loaded.diagnostics().errors())
                .extracting(Diagnostic::message)
                .isEmpty();
        var file = loaded.file().orElseThrow();
        var converted = StackConverter.convert(stack, file, this, dialect);
        assertThat(converted.diagnostics().errors())
                .extracting(Diagnostic::message)
                .isEmpty();
        var binds = ProjectBinds.resolve(file, converted.stack().orElseThrow(), directory);
        assertThat(binds.diagnostics().errors()).extracting(Diagnostic::message).isEmpty();
        var spec = binds.stack().orElseThrow();
        var request = DeployRequest.newBuilder()
                .setStack(SpecCodec.toMessage(dialect == ComposeDialect.PROJECT ? ProjectSpecs.complete(spec) : spec))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER);
        converted.secrets().forEach(secret -> request.addSecretContents(content(secret.name(), secret.bytes())));
        converted.configs().forEach(config -> request.addConfigContents(content(config.name(), config.bytes())));
        binds.archives().forEach((name, archive) -> request.addConfigContents(content(name, archive.toArray())));
        return request;
    }

    private static NamedContentMessage.Builder content(String name, byte[] bytes) {
        return NamedContentMessage.newBuilder().setName(name).setContent(ByteString.copyFrom(bytes));
    }

    @Override
    public String workingDirectory() {
        return directory.toString();
    }

    @Override
    public Content read(String path) {
        try {
            return new Content.Found(
                    path.equals(STANDARD_INPUT)
                            ? text.getBytes(StandardCharsets.UTF_8)
                            : java.nio.file.Files.readAllBytes(Path.of(path)));
        } catch (IOException e) {
            return new Content.Failed(e.toString());
        }
    }
}
