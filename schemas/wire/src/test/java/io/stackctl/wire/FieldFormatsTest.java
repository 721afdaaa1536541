package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.TransactionMessage;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that fields of newer log formats are withheld from readers of older formats. */
class FieldFormatsTest {
    /** A task with only the fields of format 1. */
    private Task task = RandomRecords.full(new Random(1)).next(Task.class);

    @BeforeEach
    void keepWhatTheFirstFormatHas() throws DecodeException {
        var message = FieldFormats.withoutNewerFields(ChangeCodec.toMessage(new Change.PutTask(task)), 1);
        task = ((Change.PutTask) ChangeCodec.fromMessage(message)).task();
    }

    private Change put(List<String> warnings) {
        return new Change.PutTask(task.reporting(task.status().warning(warnings)));
    }

    @Test
    void aNewerFieldIsFoundAtWhateverDepth() {
        var message = ChangeCodec.toMessage(put(List.of("no memory controller")));
        assertThat(FieldFormats.newerField(message, 1)).contains("Status.warnings");
        assertThat(FieldFormats.newerField(message, 2)).isEmpty();
        assertThat(FieldFormats.withoutNewerFields(message, 2)).isSameAs(message);
    }

    @Test
    void withoutItTheRestIsAsItWas() throws DecodeException {
        var message = FieldFormats.withoutNewerFields(ChangeCodec.toMessage(put(List.of("no memory controller"))), 1);
        assertThat(FieldFormats.newerField(message, 1)).isEmpty();
        assertThat(ChangeCodec.fromMessage(message)).isEqualTo(put(List.of()));
    }

    @Test
    void clientsReportTheNewestFormatThatThisProgramKnows() {
        // A format can add fields to the agents' protocol alone.
        var agentMessages = ExecInput.getDescriptor().getFile().getMessageTypes().stream();
        var formats = Stream.concat(Stream.of(TransactionMessage.getDescriptor()), agentMessages)
                .mapToInt(FieldFormats::newest);

        assertThat(formats.max()).hasValue(ReaderFormat.NEWEST);
    }
}
