package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.ChangeMessage;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.FieldFormatOptions;
import io.stackctl.wire.proto.TransactionMessage;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that fields of newer log formats are withheld from readers of older formats. */
class FieldFormatsTest {
    private static final int PREVIOUS = ReaderFormat.NEWEST - 1;

    private final Task task = RandomRecords.full(new Random(1)).next(Task.class);
    private final ChangeMessage message = ChangeCodec.toMessage(new Change.PutTask(task));

    @Test
    void aNewerFieldIsFoundAtWhateverDepth() {
        assertThat(FieldFormats.pathOfNewerField(message, PREVIOUS).orElseThrow())
                .startsWith("put_task.");
        assertThat(FieldFormats.newerField(message, ReaderFormat.NEWEST)).isEmpty();
        assertThat(FieldFormats.withoutNewerFields(message, ReaderFormat.NEWEST))
                .isSameAs(message);
    }

    @Test
    void withoutItTheRestIsAsItWas() {
        var stripped = FieldFormats.withoutNewerFields(message, PREVIOUS);

        assertThat(FieldFormats.newerField(stripped, PREVIOUS)).isEmpty();
        assertThat(stripped).isNotEqualTo(message);
        assertLacksOnlyNewerFields(stripped, message);
    }

    private static void assertLacksOnlyNewerFields(Object stripped, Object full) {
        switch (full) {
            case Message whole ->
                whole.getAllFields().forEach((field, value) -> {
                    if (field.getOptions().getExtension(FieldFormatOptions.since) <= PREVIOUS) {
                        assertLacksOnlyNewerFields(((Message) stripped).getField(field), value);
                    }
                });
            case List<?> elements -> {
                List<?> kept = (List<?>) stripped;
                assertThat(kept).hasSameSizeAs(elements);
                for (int index = 0; index < kept.size(); index++) {
                    assertLacksOnlyNewerFields(kept.get(index), elements.get(index));
                }
            }
            default -> assertThat(stripped).isEqualTo(full);
        }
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
