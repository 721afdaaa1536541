package io.stackctl.wire.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void passesMoreDataThanThePipesHold() throws Exception {
        String text = "line\n".repeat(500_000);

        var result =
                shell("head -c 2000000 /dev/zero >&2; cat; exit 3").input(text).run(TIMEOUT, text.length());

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.output().text()).isEqualTo(text);
        assertThat(result.errors()).hasSize(1 << 20);
    }

    @Test
    void truncatedOutputIsAvailableOnlyAsAnExcerpt() throws Exception {
        var output = shell("cat; printf 12345").run(TIMEOUT, 4).output();

        assertThatThrownBy(output::text).hasMessage("output exceeds 4 bytes");
        assertThat(output.excerpt()).isEqualTo("1234");
    }

    @Test
    void killsAChildThatExceedsItsTime() {
        var program = shell("trap '' TERM; exec yes overdue");

        assertThatThrownBy(() -> program.run(Duration.ofMillis(200), 10)).isInstanceOf(TimeoutException.class);

        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("overdue"))
                .forEach(child -> assertThat(child.onExit()).succeedsWithin(TIMEOUT));
    }

    @Test
    void doesNotWaitForADescendantThatHoldsThePipes() throws Exception {
        String pid = shell("sleep 60 & printf $!").run(TIMEOUT, 100).output().text();

        assertThat(ProcessHandle.of(Long.parseLong(pid)).map(ProcessHandle::destroy))
                .contains(true);
    }

    @Test
    void childrenInheritThePathOfACertificateButNotItsContents(@TempDir Path directory) throws Exception {
        String path = Files.createFile(directory.resolve("ci.pem")).toString();

        assertThat(inherited(path)).isEqualTo(path);
        assertThat(inherited("-----BEGIN CERTIFICATE-----\nAAAA")).isEmpty();
        assertThat(inherited("LS0tLS1CRUdJTi".repeat(500))).isEmpty();
    }

    private static String inherited(String certificate) throws Exception {
        var program = shell("printf %s \"$STACKCTL_CERTIFICATE\"");
        program.environment().put(Program.CERTIFICATE_VARIABLE, certificate);
        return program.run(TIMEOUT, 10_000).output().text();
    }

    private static Program shell(String script) {
        return new Program(List.of("sh", "-c", script));
    }
}
