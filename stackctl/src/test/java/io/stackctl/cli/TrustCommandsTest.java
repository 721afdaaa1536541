package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that invalid CA and autolock options are rejected before a daemon is contacted or started. */
class TrustCommandsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "init --external-ca anything | invalid field 'anything' must be a key=value pair",
                "init --ca-cert x --external-ca foo=bar | the external-ca option needs a protocol= parameter",
                "init --ca-cert x --external-ca protocol=baz | unrecognized external CA protocol baz",
                "init --ca-cert x --external-ca protocol=cfssl | the external-ca option needs a url= parameter",
                "init --external-ca protocol=cfssl,url=https://a | --external-ca requires --ca-cert",
                "init --ca-key k | --ca-key requires --ca-cert",
                "init --ca-cert c | --ca-cert requires --ca-key, or an --external-ca that holds the key",
                "init --max-snapshots 3 | --max-snapshots: only the newest snapshot is kept",
                "init --snapshot-interval 5 | --snapshot-interval: a snapshot is always taken after 10000 entries",
                "init --data-path-port 700 | invalid data path port 700: must be from 1024 to 49151",
                "update --max-snapshots 1 | --max-snapshots",
                "update --advertise-addr 192.0.2.7 --autolock | apply only to this node",
                "update --autolock=perhaps | invalid argument \"perhaps\"",
                "ca --ca-cert c | `--ca-cert` flag requires the `--rotate` flag to update the CA",
                "ca --ca-key k | `--ca-key` flag requires the `--rotate` flag to update the CA",
                "ca --cert-expiry 720h | `--cert-expiry` flag requires the `--rotate` flag to update the CA",
                "ca --rotate --ca-cert c | requires that a --ca-key flag and/or --external-ca flag be provided",
                "ca --rotate --external-ca protocol=cfssl,url=https://a | requires the `--ca-cert` flag"
            })
    void aWrongCommandLineIsRefusedWithTheReason(String arguments, String reason) {
        var words = ("swarm " + arguments).split(" ", -1);
        var run = CommandRun.withoutDaemon(words);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains(reason);
    }

    @Test
    void aKeyThatIsOfNoUseIsNotRequested() {
        var run = CommandRun.reading(new FakeCluster(), "SWMKEY-1-x\n", "swarm", "unlock");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("Error: swarm is not locked\n");
    }

    @Test
    void aNodeLearnsItsNewAddress() {
        var reported = CommandRun.of(new FakeCluster(), "swarm", "update", "--advertise-addr", "192.0.2.7");
        assertThat(reported.out()).isEqualTo("This node is now reachable at 192.0.2.7:2377.\n");
        var seen = CommandRun.of(new FakeCluster(), "swarm", "update", "--manager-addr", "192.0.2.1:2377");
        assertThat(seen.out())
                .isEqualTo("This node is now reachable at the source address of its connections, on port 2377.\n");
    }

    @Test
    void anUpdateOfNothingShowsItsHelp() {
        assertThat(CommandRun.withoutDaemon("swarm", "update").out()).contains("--autolock", "--external-ca");
    }
}
