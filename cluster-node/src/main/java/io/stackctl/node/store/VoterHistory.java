package io.stackctl.node.store;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/*
 * Raft uses the newest voter list as soon as it is in the log, and reports a membership change as done after its first
 * phase. Until the second phase is committed, a failing leader leaves a log that still depends on the voters being
 * removed.
 */
/** Tracks the voters in this manager's log, including voters whose removal is not committed yet. */
final class VoterHistory {
    private Optional<VoterConfig> newest = Optional.empty();

    /**
     * {@code completesChange} is whether this entry is the second phase of a membership change, which ends joint
     * consensus. {@code before} holds the possible voters before this entry.
     */
    private record VoterConfig(long index, boolean completesChange, Set<PeerId> peers, Set<PeerId> before) {}

    synchronized void onWritten(List<LogEntry> entries) {
        for (var entry : entries) {
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                onWritten(entry);
            }
        }
    }

    private void onWritten(LogEntry entry) {
        var old = Optional.ofNullable(entry.getOldPeers()).orElse(List.of());
        var before = new HashSet<>(old);
        newest.ifPresent(earlier -> before.addAll(all(earlier)));
        var peers = Set.copyOf(entry.getPeers());
        newest = Optional.of(new VoterConfig(entry.getId().getIndex(), old.isEmpty(), peers, before));
    }

    private static Set<PeerId> all(VoterConfig config) {
        var all = new HashSet<>(config.peers);
        all.addAll(config.before);
        return all;
    }

    /** Called when the log is truncated after this index. */
    synchronized void truncateAfter(long lastIndex) {
        newest = newest.filter(config -> config.index <= lastIndex);
    }

    /** Returns empty if no configuration entry has been written since startup. */
    synchronized Optional<Set<PeerId>> possibleVoters(long committed) {
        newest = newest.map(config -> config.completesChange && config.index <= committed
                ? new VoterConfig(config.index, true, config.peers, Set.of())
                : config);
        return newest.map(VoterHistory::all);
    }
}
