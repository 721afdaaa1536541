package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Fills the database of a {@link StandbySite}, and measures what its standby costs under {@code pgbench}. */
record StandbyCost(LabCluster cluster, StandbySite site, SiteScenario.Results results) {
    private static final int MEBIBYTES_PER_SCALE = 15;
    private static final Pattern PAUSE = Pattern.compile("(?m)^pause (\\d+)\nunpause (\\d+)");
    private static final Pattern THROUGHPUT = Pattern.compile("tps = ([0-9.]+)");

    /** No copies are made until {@link #resumeCopies}. */
    void fill(int mebibytes) {
        site.deployShop(Duration.ofDays(1));
        site.inDatabase(
                "pgbench -q -i -s %d; psql -c checkpoint".formatted(Math.ceilDiv(mebibytes, MEBIBYTES_PER_SCALE)));
    }

    void resumeCopies() {
        var now = Instant.now();
        site.deployShop(StandbySite.INTERVAL);
        site.awaitCopy(StandbySite.DATA, now);
    }

    /** Runs the load without copies, and then for two intervals with them. */
    void measure() throws IOException {
        var duration = StandbySite.INTERVAL.multipliedBy(2);
        results.add(
                "`pgbench` without copies: transactions per second", site.name(), "", pgbench(duration.dividedBy(3)));
        resumeCopies();
        var source = cluster.member(site.databaseNode());
        var events = source.host().directory().resolve("pauses");
        var watch = source.host()
                .start(
                        List.of(
                                Commands.path("docker", "docker.io"),
                                "-H",
                                source.host().engine().address(),
                                "events",
                                "--filter=event=pause",
                                "--filter=event=unpause",
                                "--filter=image=" + SoakImages.POSTGRES,
                                "--format={{.Action}} {{.TimeNano}}"),
                        Map.of(),
                        events);
        var load = CompletableFuture.supplyAsync(() -> pgbench(duration), Thread::startVirtualThread);
        var ages = new LongSummaryStatistics();
        Await.until("pgbench has ended", StandbySite.COPY_LIMIT, () -> {
            ages.accept(StandbySite.standby(source, StandbySite.DATA)
                    .path("AgeSeconds")
                    .asLong());
            return load.thenApply(_ -> true)
                    .completeOnTimeout(false, 2, TimeUnit.SECONDS)
                    .join();
        });
        results.add("`pgbench` with copies: transactions per second", site.name(), "", load.join());
        results.add("`pgbench` with copies: highest age of the standby", site.name(), "s", (double) ages.getMax());
        watch.kill();
        measurePauses(events);
        var target = cluster.member(site.standbyNode());
        measureDisk("Disk: the volume", source, "volumes/" + StandbySite.DATA + "/_data");
        measureDisk("Disk: its mirror on the same node", source, "stackctl-scratch-*");
        measureDisk("Disk: the standby", target, "stackctl-standby");
    }

    private double pgbench(Duration duration) {
        var output = site.inDatabase("pgbench -n -c 4 -T " + duration.toSeconds());
        return Double.parseDouble(
                THROUGHPUT.matcher(output).results().findFirst().orElseThrow().group(1));
    }

    private void measurePauses(Path events) throws IOException {
        var pauses = PAUSE.matcher(Files.readString(events))
                .results()
                .mapToLong(pause -> Long.parseLong(pause.group(2)) - Long.parseLong(pause.group(1)))
                .summaryStatistics();
        results.add("`pgbench` with copies: pauses", site.name(), "", (double) pauses.getCount());
        if (pauses.getCount() > 0) {
            results.add("`pgbench` with copies: longest pause", site.name(), Duration.ofNanos(pauses.getMax()));
        }
    }

    private void measureDisk(String row, Member member, String pattern) {
        var total = Commands.output("sh", "-c", "du -smc " + member.host().directory() + "/engine/" + pattern)
                .getLast();
        long mebibytes = Long.parseLong(total.substring(0, total.indexOf('\t')));
        assertThat(mebibytes).as("the size of %s", pattern).isPositive();
        results.add(row, site.name(), "MiB", (double) mebibytes);
    }
}
