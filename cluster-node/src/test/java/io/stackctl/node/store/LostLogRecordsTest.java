package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A manager whose storage has lost acknowledged records refuses to start, and starts after the command that it names. */
@Tag("store")
class LostLogRecordsTest {
    private static final int WRITES = 100;
    private static final byte[] CONTENT = "x".repeat(1_000).getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void aSoleManagerContinuesWithTheIntactRecords() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(WRITES, CONTENT);

            loseRecordsAndFollowTheRemedy(group, group.awaitLeader());

            group.write(1);
            assertThat(Writes.last(group.awaitAgreement())).isBetween(20L, 33L);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void oneOfSeveralManagersGetsTheRecordsBack(int managers) throws Exception {
        try (var group = new RaftGroup(directory, managers, SnapshotRule.DEFAULT)) {
            group.write(WRITES);
            group.awaitAgreement();

            loseRecordsAndFollowTheRemedy(group, group.awaitLeader());

            group.write(1);
            var state = group.awaitAgreement();
            assertThat(Writes.last(state)).isEqualTo(WRITES + 1);
            assertThat(Writes.wrong(state)).isEmpty();
        }
    }

    private void loseRecordsAndFollowTheRemedy(RaftGroup group, RaftGroup.Member member) throws Exception {
        group.stop(member);
        Path log = WriteAheadLog.newest(directory.resolve(member.peer().toString(), "log"))
                .orElseThrow();
        byte[] damaged = Files.readAllBytes(log);
        Arrays.fill(damaged, 32_768, damaged.length, (byte) 0);
        Files.write(log, damaged);

        var refusal = catchThrowableOfType(StoreException.class, () -> group.back(member.peer(), member.disk()));

        group.network.stopServing(member.peer().node());
        assertThat(refusal).hasMessageContainingAll("other managers", "only manager");
        var command = Pattern.compile("`(truncate .*?)`").matcher(String.valueOf(refusal.getMessage()));
        assertThat(command.find()).isTrue();
        assertThat(new ProcessBuilder("sh", "-c", command.group(1)).start().waitFor())
                .isZero();
        group.back(member.peer(), member.disk());
    }
}
