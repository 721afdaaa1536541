package io.stackctl.cli.commands.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.FieldChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class FieldLinesTest {
    private static FieldChange field(String path, String before, String after) {
        return new FieldChange(path, present(before), present(after), false, true);
    }

    private static Optional<String> present(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }

    private static List<String> lines(FieldChange... fields) {
        return FieldLines.of("shop", List.of(fields), UnaryOperator.identity());
    }

    @Test
    void aStoredImageHasTheNameThatTheUserWrote() {
        assertThat(lines(field("image", "web:1", "stackctl.internal/web:2@sha256:" + "b".repeat(64))))
                .containsExactly("image        web:1 -> web:2@sha256:bbbbbbbbbbbb");
    }

    @Test
    void aPortThatMovesLeavesTheOtherPortsOfItsTarget() {
        assertThat(lines(
                        field("ports 80/tcp", "8100, x-park 5s, 8101", ""),
                        field("ports 8080/tcp", "", "8100, x-park 5s")))
                .containsExactly("port 8100: target 80 -> 8080", "ports 80/tcp  - 8101");
        assertThat(lines(field("ports 1/udp", "10", "20"), field("ports 2/udp", "20", "10")))
                .containsExactly("port 10/udp: target 1 -> 2", "port 20/udp: target 2 -> 1");
    }

    @Test
    void thePortsThatStayAreNotRepeated() {
        assertThat(lines(field("ports 8080/tcp", "8080", "8080, 8081"))).containsExactly("ports 8080/tcp  + 8081");
        assertThat(lines(field("ports 8080/tcp", "80, x-park 5s, 81", "80, x-park 5s")))
                .containsExactly("ports 8080/tcp  - 81");
        assertThat(lines(field("ports 8080/tcp", "80, 81", "80, 82"))).containsExactly("ports 8080/tcp  81 -> 82");
        assertThat(lines(field("ports 8080/tcp", "80, 81", "81, 80"))).hasSize(1);
    }

    @Test
    void aWholeRangeMovesAtTheLimitOfPorts() {
        var fields = new ArrayList<FieldChange>();
        var expected = new ArrayList<String>();
        for (int port = 20_000; port < 25_000; port++) {
            fields.add(field("ports " + port + "/udp", Integer.toString(port), ""));
            fields.add(field("ports " + (port + 10_000) + "/udp", "", Integer.toString(port)));
            expected.add("port " + port + "/udp: target " + port + " -> " + (port + 10_000));
        }

        assertThat(lines(fields.toArray(FieldChange[]::new))).isEqualTo(expected);
    }

    @Test
    void editsThatChangeMoreAreNotJoined() {
        assertThat(lines(field("ports 53/tcp", "53", ""), field("ports 54/udp", "", "53")))
                .hasSize(2);
        assertThat(lines(field("ports 80/tcp", "81", ""), field("ports 90/tcp", "", "81, x-park 5s")))
                .hasSize(2);
        assertThat(lines(field("networks a", "aliases web", ""), field("networks b", "", "aliases web www")))
                .hasSize(2);
    }

    @Test
    void aConfigThatIsMountedElsewhereShowsNoVersions() {
        assertThat(lines(field("configs shop_a", "/a 0:0 444 version 91bc", "/b 0:0 444 version 3f2a")))
                .containsExactly("configs shop_a  /a 0:0 444 -> /b 0:0 444");
    }

    @Test
    void onlyTheDigestsOfImagesAreShortenedAndOnlyIfTheyStillDiffer() {
        var old = "app@sha256:" + "a".repeat(64);
        var next = "app@sha256:" + "b".repeat(64);
        assertThat(lines(field("image", old, next)))
                .containsExactly("image        app@sha256:aaaaaaaaaaaa -> app@sha256:bbbbbbbbbbbb");
        assertThat(lines(field("environment image", old, next)).getFirst()).contains(old);
        assertThat(lines(field("image", old, "app@sha256:" + "a".repeat(63) + "b"))
                        .getFirst())
                .contains(old);
    }
}
