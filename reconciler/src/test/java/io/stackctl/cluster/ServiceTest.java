package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.RolloutCause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ServiceTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final SpecVersion GOOD = SpecVersion.FIRST;
    private static final SpecVersion LIVE = GOOD.next();

    /** The service's progress when the next spec arrives, and the version that a rollback of that spec restores. */
    record Case(String name, Progress progress, Optional<SpecVersion> previous, SpecVersion goesBackTo) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        var good = Optional.of(GOOD);
        return Stream.of(
                new Case("settled", Progress.SETTLED, good, LIVE),
                new Case(
                        "rolled back",
                        new Progress.RolledBack(new RolloutCause.Unrecognized("", false), NOW),
                        Optional.empty(),
                        LIVE),
                new Case("in an update", rolling(Progress.Direction.FORWARD), good, GOOD),
                new Case("in its first rollout", rolling(Progress.Direction.FORWARD), Optional.empty(), LIVE),
                new Case("in a rollback", rolling(Progress.Direction.BACK), Optional.empty(), LIVE),
                new Case("in an update that paused", paused(Progress.Direction.FORWARD), good, GOOD),
                new Case("in a rollback that paused", paused(Progress.Direction.BACK), Optional.empty(), LIVE));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aSpecThatWasNeverReachedIsNoPlaceToGoBackTo(Case it) {
        var service = new Service(
                new ServiceId("service"),
                Optional.empty(),
                "web",
                LIVE,
                it.previous(),
                it.progress(),
                List.of(),
                NOW,
                NOW,
                false);

        var moved = service.moved(LIVE.next(), rolling(Progress.Direction.FORWARD), NOW);

        assertThat(moved.previous()).contains(it.goesBackTo());
    }

    private static Progress rolling(Progress.Direction direction) {
        return new Progress.Rolling(direction, NOW, new CreationOrder(Revision.ZERO, 0), Optional.empty(), 1);
    }

    private static Progress paused(Progress.Direction direction) {
        return new Progress.Paused(direction, new RolloutCause.Unrecognized("", false), NOW, false);
    }
}
