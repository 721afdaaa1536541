package io.stackctl.node.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WritebackProgressTest {
    @Test
    void onlyANewLowOfUnwrittenPagesIsProgress(@TempDir Path proc) throws IOException {
        Path vmstat = proc.resolve("vmstat");
        var progress = new WritebackProgress(vmstat);
        var advanced = new ArrayList<Boolean>();
        for (int pages : List.of(900, 500, 500, 800, 600, 400)) {
            Files.writeString(vmstat, "nr_dirty 7\nnr_writeback " + pages + "\nnr_dirty_threshold " + (9000 - pages));
            advanced.add(progress.hasAdvanced());
        }

        assertThat(advanced).containsExactly(true, true, false, false, false, true);
    }
}
