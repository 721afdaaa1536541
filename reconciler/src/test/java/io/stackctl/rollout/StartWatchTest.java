package io.stackctl.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.schedule.SlotTasks;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartWatchTest {
    @ParameterizedTest
    @CsvSource({
        "up:0, 4, Waiting",
        "up:0, 5, Done",
        "unplaced:0, 9, Waiting",
        "unplaced:0, 10, Failed",
        "crash:1 crash:1 starting:0, 0, Waiting",
        "crash:1 crash:1 crash:1 starting:0, 0, Failed",
        "crash:1 crash:1 crash:1 starting:90, 0, Waiting",
        "exit:9 exit:9 exit:9 up:0, 5, Done"
    })
    void judgesWhatHappenedSinceTheCommand(String history, int watchedSeconds, String expected) {
        var watch = new StartWatch(Histories.NOW.minusSeconds(60));
        List<SlotTasks> slots = Histories.slots(history);
        watch.observe(Histories.SPEC, slots, Histories.NOW);

        assertThat(watch.observe(Histories.SPEC, slots, Histories.NOW.plusSeconds(watchedSeconds))
                        .getClass()
                        .getSimpleName())
                .isEqualTo(expected);
    }
}
