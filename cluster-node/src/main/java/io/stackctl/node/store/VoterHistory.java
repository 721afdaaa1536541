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
    private Optional<Listed> newest = Optional.empty();

    /** {@code last} is whether this entry completes the change. {@code before} holds the possible voters before it. */
    private record Listed(long index, boolean last, Set<PeerId> peers, Set<PeerId> before) {}

    synchronized void written(List<LogEntry> entries) {
        for (var entry : entries) {
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                written(entry);
            }
        }
    }

    private void written(LogEntry entry) {
        var old = Optional.ofNullable(entry.getOldPeers()).orElse(List.of());
        var before = new HashSet<>(old);
        newest.ifPresent(earlier -> before.addAll(all(earlier)));
        var peers = Set.copyOf(entry.getPeers());
        newest = Optional.of(new Listed(entry.getId().getIndex(), old.isEmpty(), peers, before));
    }

    private static Set<PeerId> all(Listed listed) {
        var all = new HashSet<>(listed.peers);
        all.addAll(listed.before);
        return all;
    }

    /** Called when the log is truncated after this index. */
    synchronized void cut(long lastIndex) {
        newest = newest.filter(listed -> listed.index <= lastIndex);
    }

    /** Returns empty if no configuration entry has been written since startup. */
    synchronized Optional<Set<PeerId>> counting(long committed) {
        newest = newest.map(listed -> listed.last && listed.index <= committed
                ? new Listed(listed.index, true, listed.peers, Set.of())
                : listed);
        return newest.map(VoterHistory::all);
    }
}
