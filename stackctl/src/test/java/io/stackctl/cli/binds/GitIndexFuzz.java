package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;

/** A target of {@code packaging/fuzz}. Reading an index never fails, and invents no entries. */
public final class GitIndexFuzz {
    private static final int MIN_ENTRY_BYTES = 64;

    private GitIndexFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        var directory = Files.createTempDirectory("git-index");
        var index = directory.resolve("index");
        try {
            Files.write(index, input);
            for (int hashBytes : List.of(20, 32)) {
                assertThat(GitIndex.read(index, hashBytes).map(Set::size).orElse(0))
                        .isLessThanOrEqualTo(input.length / MIN_ENTRY_BYTES);
            }
        } finally {
            Files.deleteIfExists(index);
            Files.delete(directory);
        }
    }
}
