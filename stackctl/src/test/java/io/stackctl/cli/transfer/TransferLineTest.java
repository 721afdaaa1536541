package io.stackctl.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransferLineTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void aTerminalGetsABarIfTheTotalIsKnown() {
        assertThat(TransferLine.text(1L << 29, 1L << 31, 4 * SECOND, true))
                .isEqualTo("  [=====               ] 512MiB of 2GiB (25%), 128MiB/s");
        assertThat(TransferLine.text(1L << 29, 1L << 31, 4 * SECOND, false))
                .isEqualTo("  512MiB of 2GiB (25%), 128MiB/s");
        assertThat(TransferLine.text(2048, 1024, SECOND, true)).isEqualTo("  2KiB, 2KiB/s");
    }
}
