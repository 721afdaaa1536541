package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantTest {
    private static Grant deploy(List<String> stacks) {
        return new Grant(Grant.Role.DEPLOY, stacks, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "shop, shop, true",
        "shop, shop2, false",
        "shop, Shop, false",
        "shop*, shop, true",
        "shop*, shop-pr-7, true",
        "shop*, myshop, false",
        "*-test, shop-test, true",
        "*-test, shop-test2, false",
        "a*b*c, a1b2c, true",
        "a*b*c, acb, false",
        "ab*ba, aba, false",
        "s.op, shop, false",
        "*, '', true",
        "shop*, '', false"
    })
    void aPatternMatchesTheWholeName(String pattern, String stack, boolean covered) {
        assertThat(deploy(List.of(pattern)).covers(stack)).isEqualTo(covered);
    }

    @Test
    void aGrantThatWouldNotMeanWhatItSpecifiesIsInvalid() {
        assertThat(Grant.ADMIN.problem()).isEmpty();
        assertThat(deploy(List.of("shop*", "blog")).problem()).isEmpty();
        assertThat(deploy(List.of()).problem().orElseThrow()).contains("needs at least one --stack");
        assertThat(deploy(List.of("shop,blog")).problem().orElseThrow()).contains("invalid stack pattern");
        assertThat(deploy(List.of("")).problem().orElseThrow()).contains("invalid stack pattern");
        assertThat(deploy(Collections.nCopies(101, "a")).problem().orElseThrow())
                .contains("at most 100");
        assertThat(new Grant(Grant.Role.ADMIN, List.of("shop"), List.of())
                        .problem()
                        .orElseThrow())
                .contains("cannot be limited");
        assertThat(new Grant(Grant.Role.VIEW, List.of("shop"), List.of("network=proxy"))
                        .problem()
                        .orElseThrow())
                .contains("only to --role deploy");
    }
}
