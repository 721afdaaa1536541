package io.stackctl.cli.commands.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.Stackctl;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.wire.ArchiveChecksum;
import io.stackctl.wire.proto.ExportVolumeRequest;
import io.stackctl.wire.proto.ImportVolumePart;
import io.stackctl.wire.proto.VolumeArchivePart;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumesGrpc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client's half of {@code volume export} and {@code volume import}. */
final class VolumeCommandsTest {
    private static final byte[] ARCHIVE = "an archive".getBytes(UTF_8);

    private final String name = UUID.randomUUID().toString();
    private final List<ImportVolumePart> received = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        server = InProcessServerBuilder.forName(name)
                .addService(new FakeVolumes())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void anImportDecompressesGzip() throws IOException {
        assertThat(run(gzip(), OutputStream.nullOutputStream(), "import", "data"))
                .isZero();
        assertThat(received.get(1).getData().toByteArray()).isEqualTo(ARCHIVE);
    }

    @Test
    void aTruncatedGzipFileIsNotConfirmed() throws IOException {
        var truncated = Arrays.copyOf(gzip(), gzip().length - 4);
        assertThat(run(truncated, OutputStream.nullOutputStream(), "import", "data"))
                .isOne();
        assertThat(err.toString(UTF_8)).contains("cannot read stdin");
        assertThat(received).noneMatch(ImportVolumePart::hasDigest);
    }

    @Test
    void anExportFailsIfStdoutDoes() throws IOException {
        var out = new ByteArrayOutputStream();
        assertThat(run(new byte[0], out, "export", "data")).isZero();
        assertThat(out.toByteArray()).isEqualTo(ARCHIVE);

        var closed = OutputStream.nullOutputStream();
        closed.close();
        assertThat(run(new byte[0], closed, "export", "data")).isOne();
    }

    @Test
    void aDamagedExportLeavesNoFile(@TempDir Path directory) {
        var file = directory.resolve("data.tar").toString();
        assertThat(run(new byte[0], OutputStream.nullOutputStream(), "export", "-o", file, "damaged"))
                .isOne();
        assertThat(err.toString(UTF_8)).contains("damaged in transit");
        assertThat(directory).isEmptyDirectory();
    }

    private static byte[] gzip() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(ARCHIVE);
        }
        return bytes.toByteArray();
    }

    private int run(byte[] in, OutputStream out, String... arguments) {
        var terminal = new Terminal(
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, true, UTF_8),
                new ByteArrayInputStream(in),
                false,
                false);
        var channel = InProcessChannelBuilder.forName(name).build();
        try {
            var context = new CommandContext(
                    terminal, Map.of(), InstantSource.system(), _ -> ClusterClient.over(channel), new GlobalOptions());
            return Stackctl.run(
                    context,
                    Stream.concat(Stream.of("--host", "unix:///unused", "volume"), Stream.of(arguments))
                            .toArray(String[]::new));
        } finally {
            channel.shutdownNow();
        }
    }

    private final class FakeVolumes extends VolumesGrpc.VolumesImplBase {
        @Override
        public void exportVolume(ExportVolumeRequest request, StreamObserver<VolumeArchivePart> client) {
            var checksum = new ArchiveChecksum();
            var data = checksum.add(ARCHIVE, ARCHIVE.length);
            client.onNext(VolumeArchivePart.newBuilder()
                    .setData(request.getName().equals("damaged") ? data.substring(1) : data)
                    .build());
            client.onNext(VolumeArchivePart.newBuilder()
                    .setDigest(checksum.digest(""))
                    .build());
            client.onCompleted();
        }

        @Override
        public StreamObserver<ImportVolumePart> importVolume(StreamObserver<VolumeProgress> client) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ImportVolumePart part) {
                    received.add(part);
                    if (part.hasDigest()) {
                        client.onCompleted();
                    }
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
