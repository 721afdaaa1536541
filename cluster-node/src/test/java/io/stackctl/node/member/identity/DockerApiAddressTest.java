package io.stackctl.node.member.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerApiAddressTest {
    private static NodeConfig.Parsed parse(String... arguments) {
        return NodeConfig.parse(arguments, Map.of());
    }

    private static NodeConfig valid(String... arguments) {
        assertThat(parse(arguments)).isInstanceOf(NodeConfig.Parsed.Valid.class);
        return ((NodeConfig.Parsed.Valid) parse(arguments)).config();
    }

    @Test
    void noPortIsOpenUnlessItIsRequested() {
        assertThat(valid().dockerApi()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2376, 0.0.0.0, 2376",
        "192.0.2.1:2376, 192.0.2.1, 2376",
        ":2376, 0.0.0.0, 2376",
        "[::1]:9000, 0:0:0:0:0:0:0:1, 9000"
    })
    void anAddressAndAPortAreRead(String given, String host, int port) {
        var context = valid("--docker-listen", given, "--docker-name=m1.example.com,203.0.113.7")
                .dockerApi()
                .orElseThrow();
        assertThat(context.listen().getAddress().getHostAddress()).isEqualTo(host);
        assertThat(context.listen().getPort()).isEqualTo(port);
        assertThat(context.names()).containsExactly("m1.example.com", "203.0.113.7");
    }

    @ParameterizedTest
    @CsvSource({
        "--docker-listen=m1, --docker-listen takes PORT or ADDRESS:PORT",
        "--docker-listen=70000, --docker-listen takes PORT or ADDRESS:PORT",
        "--docker-listen=1.2.3:80, --docker-listen takes PORT or ADDRESS:PORT",
        "--docker-name=m1, --docker-name needs --docker-listen",
        "--docker-listen=2376 --docker-name=a/b, --docker-name takes hostnames or IP addresses"
    })
    void whatIsNoneIsRefused(String line, String reason) {
        assertThat(parse(line.split(" ", -1)))
                .isInstanceOfSatisfying(
                        NodeConfig.Parsed.Invalid.class,
                        invalid -> assertThat(invalid.message()).startsWith(reason));
    }
}
