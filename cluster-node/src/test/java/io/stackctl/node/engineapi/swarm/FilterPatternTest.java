package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterPatternTest {
    @ParameterizedTest
    @CsvSource({
        "ron, front, true",
        "^front$, front, true",
        "^front$, front2, false",
        "^(back|front), front2, true",
        "^[[:alpha:]]+[[:digit:]]$, front2, true",
        "(?P<name>fro), front, true",
        "fro(, front, false",
        "'(((f{1,1000}){1,1000}){1,1000})', front, false",
        "(?=fro), front, false",
        "fro(, fro(, true",
        "((((){1000}){1000}){1000}){1000}, front, false"
    })
    void aValueMatchesExactlyOrAsAnExpression(String filter, String name, boolean matches) {
        assertThat(new FilterPattern(filter).matches(name)).isEqualTo(matches);
    }

    @Test
    void anExpressionThatWouldBacktrackWithoutEndIsMatched() {
        var pattern = new FilterPattern("(.*a){20}b");
        assertThat(pattern.matches("a".repeat(63))).isFalse();
        assertThat(pattern.matches("a".repeat(63) + "b")).isTrue();
    }
}
