package io.stackctl.cli.client.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserCacheTest {
    @TempDir
    private Path temporary;

    @Test
    void aNewCacheHasTheTimeOfJavaAndReplacesOnlyTheOutdatedOnes() throws IOException {
        var earlier = cacheOf("here", "earlier.aot");
        var ofAnotherInstallation = cacheOf("there", "earlier.aot");
        var ofADeletedInstallation = cacheOf("gone", "earlier.aot");
        Files.delete(temporary.resolve("gone/jars"));
        var cache = new UserCache(temporary.resolve("caches"), earlier.resolveSibling("new.aot"));
        var javaTime = FileTime.fromMillis(5000);

        cache.publish(Files.writeString(temporary.resolve("trained"), "classes"), javaTime);
        cache.removeOutdated();

        assertThat(cache.file()).hasContent("classes");
        assertThat(Files.getLastModifiedTime(cache.file())).isEqualTo(javaTime);
        assertThat(ofAnotherInstallation).exists();
        assertThat(earlier).doesNotExist();
        assertThat(ofADeletedInstallation).doesNotExist();
    }

    private Path cacheOf(String installation, String name) throws IOException {
        var home = temporary.resolve(installation);
        Files.createDirectories(home.resolve("jars"));
        return Files.createFile(
                Files.createDirectories(temporary.resolve("caches" + home)).resolve(name));
    }
}
