package io.stackctl.node.supervision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class RaftLogFilterTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final AtomicLong nanos = new AtomicLong();
    private final RaftLogFilter filter = new RaftLogFilter(new PrintStream(written, true, UTF_8), nanos::get);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WARN Replicator - Fail to issue RPC to PEER:1, consecutiveErrorTimes=11, error=Status[EINTERNAL]",
                "ERROR AbstractClientService - Fail to connect PEER:1, remoting exception: refused.",
                "WARN NodeImpl - Node <group/a:1> channel init failed, address=PEER:1.",
                "WARN NodeImpl - Node <group/a:1> PreVote to PEER:1 error: Status[EINTERNAL]."
            })
    void aFailedAttemptIsLoggedOncePerPeerAndInterval(String line) {
        for (int attempt = 0; attempt < 20; attempt++) {
            filter.println(line.replace("PEER", "b"));
            filter.println(line.replace("PEER", "c"));
        }
        assertThat(written.toString(UTF_8)).hasLineCount(2);

        nanos.addAndGet(RaftLogFilter.REPEAT_INTERVAL.toNanos());
        filter.println(line.replace("PEER", "b"));

        assertThat(written.toString(UTF_8)).hasLineCount(3);
    }

    @Test
    void theLoggersOtherLinesAllPass() {
        var log = LoggerFactory.getLogger("com.alipay.sofa.jraft.core.Replicator");
        PrintStream original = System.err;
        System.setErr(filter);
        try {
            for (int attempt = 0; attempt < 3; attempt++) {
                log.error("Fail to issue RPC to probe:1, consecutiveErrorTimes={}", attempt);
                log.error("Peer=probe:1 declares that its log does not match");
            }
        } finally {
            System.setErr(original);
        }

        assertThat(written.toString(UTF_8).lines().filter(line -> line.contains("probe:1")))
                .hasSize(4);
    }
}
