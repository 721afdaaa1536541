package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.RequestResults;
import io.stackctl.cluster.Revision;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestExpiryTest {
    private static final Instant BEGIN = Instant.ofEpochSecond(1_800_000_000);

    /** Returns replies recorded one second apart. */
    private static RequestResults responds(int count) {
        var responses = RequestResults.NONE;
        for (int number = 1; number <= count; number++) {
            responses = responses.with(
                    List.of(new RequestId("request-" + number)),
                    new RequestResult(new Revision(number), BEGIN.plusSeconds(number)));
        }
        return responses;
    }

    @Test
    void theyGoInBatchesWhenTheOldestIsTooOld() {
        var responses = responds(100);
        var due = RequestExpiry.nextExpiry(responses).orElseThrow();
        assertThat(due).isEqualTo(BEGIN.plusSeconds(1).plus(Limits.REQUEST_AGE).plus(Limits.REQUEST_AGE_SLACK));
        assertThat(RequestExpiry.expiredThrough(responses, due.minusNanos(1))).isEmpty();
        assertThat(RequestExpiry.expiredThrough(responses, due)).contains(new Revision(61));
    }

    @Test
    void theyGoWhenThereAreTooManyHoweverYoung() {
        int most = Limits.REQUESTS + Limits.REQUESTS_AT_ONCE;
        var responses = responds(most);
        assertThat(RequestExpiry.expiredThrough(responses, BEGIN)).isEmpty();
        responses = responses.with(
                List.of(new RequestId("one-more")), new RequestResult(new Revision(most + 1), BEGIN.plusSeconds(most)));
        var through = RequestExpiry.expiredThrough(responses, BEGIN).orElseThrow();
        assertThat(responses.after(through).size()).isEqualTo(Limits.REQUESTS);
    }

    @Test
    void thereIsNothingToForgetOfNothing() {
        assertThat(RequestExpiry.nextExpiry(RequestResults.NONE)).isEmpty();
        assertThat(RequestExpiry.expiredThrough(RequestResults.NONE, BEGIN)).isEmpty();
    }
}
