package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalTest {
    private static final RequestId FIRST = new RequestId("first");
    private static final RequestId SECOND = new RequestId("second");

    private static Recorder manager(Transaction... applied) {
        var manager = new Recorder();
        manager.applied.addAll(List.of(applied));
        return manager;
    }

    private static Transaction transaction(long basedOn, RequestId... responses) {
        return new Transaction(new Revision(basedOn), Instant.EPOCH, "", List.of(responses), List.of(), List.of());
    }

    @Test
    void whatOneRevisionDidHasAnOrderAndComesBeforeTheNext() {
        var journal = new Journal(List.of(manager(transaction(6, SECOND, FIRST))));
        var order = Stream.of(
                Journal.end(6),
                journal.place(SECOND).orElseThrow(),
                journal.place(FIRST).orElseThrow(),
                Journal.end(7));
        assertThat(order).isSorted().doesNotHaveDuplicates();
        assertThat(journal.contradiction()).isEmpty();
    }

    @Test
    void managersThatReportTheSameDoNotContradictEachOther() {
        var journal = new Journal(List.of(manager(transaction(1, FIRST)), manager(transaction(1, FIRST))));
        assertThat(journal.contradiction()).isEmpty();
    }

    @Test
    void aRequestThatWasCarriedOutTwiceIsSeen() {
        var journal = new Journal(List.of(manager(transaction(1, FIRST), transaction(4, FIRST))));
        assertThat(journal.contradiction().orElseThrow()).contains("revision 2 and with revision 5");
    }
}
