package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.LastRun.Ending;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunHistoryTest {
    @ParameterizedTest
    @CsvSource({
        "start kill die stop, STOPPED",
        "kill stop die, STOPPED",
        "stop, STOPPED",
        "start kill die, SIGNALED",
        "start kill, SIGNALED",
        "kill die stop start die, EXITED"
    })
    void onlyTheEventsSinceTheLastStartCount(String actions, Ending ending) {
        assertThat(RunHistory.endingIn(List.of(actions.split(" ")))).contains(ending);
    }

    @Test
    void missingEventsDoNotShowACrash() {
        assertThat(RunHistory.endingIn(List.of())).isEmpty();
    }
}
