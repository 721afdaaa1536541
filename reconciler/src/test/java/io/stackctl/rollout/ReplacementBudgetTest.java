package io.stackctl.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacementBudgetTest {
    @ParameterizedTest
    @CsvSource({
        "up:60, 1",
        "up:60 / up:60 / up:60, 2",
        "up:1 / up:60, 0",
        "unplaced:60 / up:60, 1",
        "crash:1 up:1 / up:60 / up:60, 0",
        "crash:1 up:7 / up:60 / up:60, 2",
        "exit:9 exit:9 up:1 / up:60 / up:60, 1",
        "starting:600 / up:60 / up:60, 0"
    })
    void aMoveKeepsOneProvenTaskAndWaitsForFailures(String histories, int movable) {
        assertThat(ReplacementBudget.ofMoves(Histories.SPEC, Histories.slots(histories), _ -> false, Histories.NOW)
                        .movable())
                .isEqualTo(movable);
    }

    @ParameterizedTest
    @CsvSource({
        "starting:1, CURRENT, 0, 3",
        "crash:1 up:1, CURRENT, 0, 0",
        "crash:1 up:7, CURRENT, 0, 3",
        "crash:1 up:1, CURRENT, 0.5, 2",
        "crash:1 up:1, ALREADY_BROKEN, 0, 1"
    })
    void theFirstUpdatedSlotDecidesHowManyOfThreeOthersFollow(
            String history, SlotAvailability.Role role, double ratio, int updatable) {
        SlotTasks updated = Histories.slot(4, history);
        var slots = new ArrayList<>(Histories.slots("up:60 / up:60 / up:60").stream()
                .map(SlotAvailability::outdated)
                .toList());
        slots.add(SlotAvailability.ofTask(Histories.SPEC, updated, updated.newest(), Histories.NOW)
                .with(role));
        var policy = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(5), ratio, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);

        var budget = new ReplacementBudget(Histories.SPEC, policy, 4, slots, Histories.NOW);
        assertThat(Math.min(3, budget.updatable(_ -> true, Optional.empty()).servingSlots()))
                .isEqualTo(updatable);
    }
}
