package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KeptCopiesTest {
    private RemedyHost a;
    private RemedyHost b;

    @BeforeEach
    void deployOnB(@TempDir Path root) throws IOException {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        a.init();
        b.join(a, "worker");
        b.volumes.write("s_data", "copied");
        a.good(a.deployment("s", """
                services: {db: {<<: *app, volumes: [data:/data]}}
                volumes: {data: {x-standby: {interval: 1h, lease: false}}}
                """));
        a.await("volume inspect -f {{.Standby.State}} s_data", "ready");
        b.volumes.write("s_data", "written later");
    }

    @AfterEach
    void stop() {
        Stream.of(b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @Test
    void repeatedImportsKeepTheOriginalAmongThreeVersions(@TempDir Path files) throws IOException {
        Path archive = files.resolve("data.tar");
        a.good("volume export --live -o " + archive + " s_data");
        b.volumes.write("s_data", "precious");

        a.good("volume import --replace s_data " + archive);
        assertThat(kept()).map(b.volumes::read).containsExactly("precious");

        for (int round = 1; round <= 3; round++) {
            b.volumes.write("s_data", "round " + round);
            a.good("volume import --replace s_data " + archive);
        }
        assertThat(kept()).map(b.volumes::read).containsExactly("precious", "round 1", "round 3");
    }

    @Test
    void aMovedCopyIsRedundantUntilItChanges() throws IOException {
        String list = "volume ls --filter status=old --format {{.UniqueWrites}}";
        a.good("volume move s_data a");
        assertThat(a.good(list)).contains("none");

        b.volumes.write("s_data", "stray");
        assertThat(a.good(list)).contains("possible");
    }

    @Test
    void aMovedCopyIsRedundantOnlyWhileItsSuccessorExists(@TempDir Path files) throws IOException {
        String list = "volume ls --filter status=old --format {{.UniqueWrites}}";
        Path archive = files.resolve("data.tar");
        a.good("volume export --live -o " + archive + " s_data");
        a.good("volume move s_data a");
        a.good("volume move --replace s_data b");
        assertThat(a.good(list)).contains("none");
        assertThat(a.good("volume inspect --pretty " + kept().getFirst())).contains("unique writes: none");

        a.good("volume import --replace s_data " + archive);
        assertThat(a.good(list)).contains("possible");
        assertThat(a.good("volume inspect --pretty " + kept().getFirst())).contains("unique writes: possible");
    }

    @Test
    void aMovedCopyMayBeUniqueWhileItsSuccessorsNodeIsGone() {
        a.good("volume move s_data a");
        a.good("volume move --replace s_data b");
        b.close();

        a.await("volume ls --filter status=old --format {{.UniqueWrites}}", "possible");
    }

    @Test
    void aLeavingNodeDoesNotCallAMovedCopyTheOnlyOne() throws IOException {
        a.good("volume move s_data a");
        b.volumes.write("other", "rows");

        assertThat(b.good("swarm leave"))
                .contains("may have their only copy: other.", "moved to another node: s_data.");
    }

    @Test
    void removingANodeNamesOnlyTheOldCopiesThatMayBeUnique() throws IOException {
        a.good(a.deployment("t", "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}\n"));
        a.good("volume move t_data b");
        a.good("volume move s_data a");
        a.good("stop t");
        a.good("volume forget --node b t_data");

        assertThat(a.good("node rm --force b")).contains("an old copy of volume t_data, which may");
    }

    @Test
    void aFailoversProblemFollowsItsCopyUntilItIsRemoved() throws IOException {
        a.good("volume promote --force s_data");
        a.good("volume move --replace s_data b");
        String name = kept().getFirst();

        assertThat(b.volumes.read(name)).isEqualTo("written later");
        assertThat(a.good("volume inspect --pretty " + name)).contains("unique writes: possible");
        a.await("status s", name + ".tar");

        a.good("volume rm " + name);
        assertThat(a.good("status s")).doesNotContain("failed over");
        assertThat(kept()).isEmpty();
    }

    private List<String> kept() {
        return a.good("volume ls -q --filter name=.replaced-")
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }
}
