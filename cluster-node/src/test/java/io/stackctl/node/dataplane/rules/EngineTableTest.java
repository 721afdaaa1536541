package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineTableTest {
    @ParameterizedTest
    @CsvSource({
        "meta mark & 0xffff0000 == 0x4a530000 counter accept comment \"ALLOW FW MARK\", MARKED",
        "meta mark and 0xffff0000 == 0x4a530000 counter accept comment \"ALLOW FW MARK\", MARKED",
        "meta mark 0x4a530000 counter accept comment \"ALLOW FW MARK\", MARKED",
        "meta mark 0x00000001 counter accept comment \"ALLOW FW MARK\", NONE",
        "counter drop comment \"UNPUBLISHED PORT DROP\", NONE"
    })
    void anEngineWithATableOfItsOwnLetsPassWhatItsOperatorHasNamed(String rule, Forwarding expected) {
        assertThat(EngineTable.parse("""
                table ip docker-bridges {
                	chain filter-forward-in__docker0 {
                		ct state established,related counter accept
                		%s
                	}
                }
                """.formatted(rule))).isEqualTo(expected);
    }
}
