package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NestedVariableTest {
    private static final Map<String, String> VARIABLES = Map.of("FOO", "first", "BAR", "", "A", "1");

    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "${FOO:+set} | set",
                "${BAR:+set}. | .",
                "${BAR+set} | set",
                "${X+set}. | .",
                "${X:-$FOO} | first",
                "${X:-${FOO}} | first",
                "${X:-${Y:-${A}}}! | 1!",
                "${FOO:-${X:?needed}} | first",
                "${X:-a$$b} | a$b",
                "${X-${BAR:-deep}}/${A} | deep/1",
                "${FOO:+${A}-${BAR:-x}} | 1-x",
                "$FOO-bar | first",
                "${FOO:?no-value} | first",
                "${X:-a}:-${A}} | a:-1}",
            })
    void variablesStandWithinVariables(String text, String expected) {
        assertThat(Template.interpolate(text, NestedVariableTest::variable, ComposeDialect.STACKCTL))
                .isInstanceOfSatisfying(
                        Template.Interpolated.class,
                        replaced -> assertThat(replaced.text()).isEqualTo(expected));
    }

    @Test
    void whatIsNeededWithinIsMissedAtItsOwnPlace() {
        assertThat(Template.interpolate(
                        "a ${X:-${Y:?give ${FOO}}}", NestedVariableTest::variable, ComposeDialect.STACKCTL))
                .isEqualTo(new Template.Missing("Y", "give first", 7, 17));
    }

    @Test
    void aHostileTextCostsNoMoreThanItsLength() {
        String open = "${A+".repeat(500_000);

        Assertions.assertThatNoException()
                .isThrownBy(() -> org.junit.jupiter.api.Assertions.assertTimeout(Duration.ofMinutes(1), () -> {
                    Template.interpolate(open, NestedVariableTest::variable, ComposeDialect.STACKCTL);
                    Template.interpolate(
                            open + "}".repeat(500_000), NestedVariableTest::variable, ComposeDialect.STACKCTL);
                    Template.interpolate(
                            "${A-".repeat(500_000), NestedVariableTest::variable, ComposeDialect.DOCKER_STACK);
                }));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(VARIABLES.get(name));
    }
}
