package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterHistoryTest {
    private static final PeerId M1 = new PeerId("m1.1", 1);
    private static final PeerId M2 = new PeerId("m2.1", 1);
    private static final PeerId M3 = new PeerId("m3.1", 1);

    private final VoterHistory history = new VoterHistory();

    private static LogEntry entry(long index, List<PeerId> peers, List<PeerId> old) {
        var entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, 1));
        entry.setPeers(peers);
        entry.setOldPeers(old);
        return entry;
    }

    @Test
    void aVoterThatIsRemovedCountsUntilTheLastHalfOfTheChangeIsCommitted() {
        history.onWritten(List.of(entry(1, List.of(M1, M2, M3), List.of())));
        assertThat(history.possibleVoters(1).orElseThrow()).containsExactlyInAnyOrder(M1, M2, M3);

        history.onWritten(List.of(entry(7, List.of(M1, M2), List.of(M1, M2, M3))));
        assertThat(history.possibleVoters(6).orElseThrow()).contains(M3);
        assertThat(history.possibleVoters(7).orElseThrow()).contains(M3);

        history.onWritten(List.of(entry(8, List.of(M1, M2), List.of())));
        assertThat(history.possibleVoters(7).orElseThrow()).contains(M3);
        assertThat(history.possibleVoters(8).orElseThrow()).containsExactlyInAnyOrder(M1, M2);
    }

    @Test
    void nothingIsKnownOfAPartOfTheLogThatWasCutOff() {
        history.onWritten(List.of(entry(5, List.of(M1), List.of())));
        history.truncateAfter(4);
        assertThat(history.possibleVoters(9)).isEmpty();
    }
}
