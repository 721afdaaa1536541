package io.stackctl.cli.compose;

import io.stackctl.cli.framework.FileErrors;
import io.stackctl.compose.Files;
import io.stackctl.compose.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Gives the compose model access to the local file system. */
final class LocalFiles implements Files {
    private final InputStream standardInput;

    /** A project's files are loaded more than once, but standard input and pipes can be read only once. */
    private final Map<String, Content> contents = new HashMap<>();

    LocalFiles(InputStream standardInput) {
        this.standardInput = standardInput;
    }

    @Override
    public String workingDirectory() {
        return Path.of("").toAbsolutePath().toString();
    }

    @Override
    public Content read(String path) {
        return contents.computeIfAbsent(path, this::readOnce);
    }

    private Content readOnce(String path) {
        try {
            if (path.equals(STANDARD_INPUT)) {
                return readBounded(standardInput);
            }
            try (InputStream in = java.nio.file.Files.newInputStream(Path.of(path))) {
                return readBounded(in);
            }
        } catch (IOException failure) {
            return new Content.Failed(FileErrors.reason(failure));
        }
    }

    private static Content readBounded(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(Limits.FILE_BYTES + 1);
        return bytes.length > Limits.FILE_BYTES
                ? new Content.Failed("it is larger than " + (Limits.FILE_BYTES >> 20) + " MiB")
                : new Content.Found(bytes);
    }
}
