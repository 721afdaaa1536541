package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedLogStorageTest {
    @TempDir
    private Path directory;

    /** Every heartbeat reads the last entry. */
    @Test
    void theEntryWrittenLastIsNotReadAgainHoweverLargeItIs() {
        var written = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        written.setId(new LogId(7, 3));
        written.setData(ByteBuffer.allocate(7 << 20));
        var problem = new FatalErrors(new Recorder());
        var encryption = new LogEncryption(new DataCipher(new byte[DataCipher.KEY_BYTES]), problem);
        var log = new CheckedLogStorage(
                writeOnly(),
                encryption,
                problem,
                new DiskSpace(directory),
                () -> {},
                new VoterHistory(),
                directory.resolve("log"));
        assertThat(log.appendEntry(written)).isTrue();
        assertThat(log.getEntry(7)).isSameAs(written);
    }

    /** The leader sends an entry while it writes it, together with the term of the previous entry. */
    @Test
    void thePreviousEntryIsNotReadAgainWhileTheNextIsWritten() {
        var duringWrite = new AtomicReference<Runnable>(() -> {});
        var storage = (LogStorage) Proxy.newProxyInstance(
                LogStorage.class.getClassLoader(), new Class<?>[] {LogStorage.class}, (_, method, arguments) -> {
                    duringWrite.getAndSet(() -> {}).run();
                    return method.invoke(writeOnly(), arguments);
                });
        var problem = new FatalErrors(new Recorder());
        var encryption = new LogEncryption(new DataCipher(new byte[DataCipher.KEY_BYTES]), problem);
        var log = new CheckedLogStorage(
                storage,
                encryption,
                problem,
                new DiskSpace(directory),
                () -> {},
                new VoterHistory(),
                directory.resolve("log"));
        var previous = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        previous.setId(new LogId(7, 3));
        var next = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        next.setId(new LogId(8, 3));
        assertThat(log.appendEntry(previous)).isTrue();

        duringWrite.set(() -> assertThat(log.getEntry(7)).isSameAs(previous));

        assertThat(log.appendEntry(next)).isTrue();
        assertThat(log.getEntry(8)).isSameAs(next);
    }

    private static LogStorage writeOnly() {
        return (LogStorage) Proxy.newProxyInstance(
                LogStorage.class.getClassLoader(),
                new Class<?>[] {LogStorage.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "appendEntries" -> ((List<?>) arguments[0]).size();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
