package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.TransactionMessage;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that fields of newer log formats are withheld from readers of older formats. */
class FieldFormatsTest {
    /** A task with only the fields of format 13. */
    private Task task = RandomRecords.full(new Random(1)).next(Task.class);

    @BeforeEach
    void keepWhatFormat13Has() throws DecodeException {
        var message = FieldFormats.withoutNewerFields(ChangeCodec.toMessage(new Change.PutTask(task)), 13);
        task = ((Change.PutTask) ChangeCodec.fromMessage(message)).task();
    }

    private Change put(Map<String, String> storage) {
        return new Change.PutTask(task.reporting(task.status().withWrittenStorage(new TreeMap<>(storage))));
    }

    @Test
    void aNewerFieldIsFoundAtWhateverDepth() {
        var message = ChangeCodec.toMessage(put(Map.of("/data", "v1")));
        assertThat(FieldFormats.newerField(message, 13)).contains("Status.written_storage");
        assertThat(FieldFormats.newerField(message, 14)).isEmpty();
        assertThat(FieldFormats.withoutNewerFields(message, 14)).isSameAs(message);
    }

    @Test
    void withoutItTheRestIsAsItWas() throws DecodeException {
        var message = FieldFormats.withoutNewerFields(ChangeCodec.toMessage(put(Map.of("/data", "v1"))), 13);
        assertThat(FieldFormats.newerField(message, 13)).isEmpty();
        assertThat(ChangeCodec.fromMessage(message)).isEqualTo(put(Map.of()));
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
