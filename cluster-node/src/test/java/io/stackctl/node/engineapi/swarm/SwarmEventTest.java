package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.engineapi.http.ApiPath;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmEventTest {
    private static final SwarmEvent EVENT =
            new SwarmEvent("service", "update", "abc123", new TreeMap<>(Map.of("name", "shop_web")), Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({
        "service, shop, true",
        "service, abc, true",
        "service, web, false",
        "type, service, true",
        "type, serv, false",
        "event, update, true",
        "event, up, false",
        "scope, local, false",
        "label, name=shop_web, true",
        "label, name=, false",
        "container, db, false",
        "image, nginx, false",
        "unknown, anything, true"
    })
    void filtersMatchAsInDocker(String key, String value, boolean fits) throws ApiException {
        var query = Map.of("filters", List.of("{\"" + key + "\":[\"" + value + "\"]}"));
        assertThat(EVENT.matches(Filters.parseAnyKeys(new ApiPath(Optional.empty(), List.of("events"), query))))
                .isEqualTo(fits);
    }
}
