package io.stackctl.cli.commands.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.framework.CommandException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DetachKeysTest {
    private final AtomicInteger detached = new AtomicInteger();

    /** Returns the part of the typed input that reaches the process. */
    private String passed(String keys, InputStream typed) throws CommandException, IOException {
        var watched = DetachKeys.parse(keys).filter(typed, detached::incrementAndGet);
        var passed = new ByteArrayOutputStream();
        var piece = new byte[16];
        for (int read = watched.read(piece, 0, piece.length); read >= 0; read = watched.read(piece, 0, piece.length)) {
            passed.write(piece, 0, read);
        }
        return passed.toString(StandardCharsets.US_ASCII);
    }

    private String passed(String keys, String typed) throws CommandException, IOException {
        var all = new ByteArrayInputStream(typed.getBytes(StandardCharsets.US_ASCII));
        return passed(keys, all);
    }

    @Test
    void theKeysCallBackAndDoNotReachTheProcess() throws CommandException, IOException {
        assertThat(passed("ctrl-p,ctrl-q", "ls\r\u0010\u0011")).isEqualTo("ls\r");
        assertThat(detached).hasValue(1);
        assertThat(passed("ctrl-@,A", "a\0A")).isEqualTo("a");
        assertThat(detached).hasValue(2);
    }

    @Test
    void aBeginningThatContinuesOtherwiseIsPassedOnWhole() throws CommandException, IOException {
        assertThat(passed("ctrl-p,ctrl-q", "\u0010\u0010x\u0011\u0010y")).isEqualTo("\u0010\u0010x\u0011\u0010y");
        assertThat(detached).hasValue(0);
    }

    @Test
    void theKeysAreFoundBehindTheirOwnBeginning() throws CommandException, IOException {
        assertThat(passed("a,a,b", "aaab")).isEqualTo("a");
        assertThat(passed("a,b,a,c", "ababac!")).isEqualTo("ab!");
        assertThat(detached).hasValue(2);
    }

    @Test
    void longInputPassesInPieces() throws CommandException, IOException {
        assertThat(passed("x,y", "x-".repeat(1_000))).isEqualTo("x-".repeat(1_000));
    }

    @Test
    void wordsThatAreNoKeysAreRefused() {
        assertThatThrownBy(() -> DetachKeys.parse("ctrl-p,ctrl-")).hasMessageContaining("invalid detach keys");
        assertThatThrownBy(() -> DetachKeys.parse("")).hasMessageContaining("such as ctrl-p,ctrl-q");
    }
}
