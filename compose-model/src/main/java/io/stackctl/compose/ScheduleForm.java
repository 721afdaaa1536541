package io.stackctl.compose;

import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Schedule;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.CronExpression;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code x-schedule}: a cron expression, or a mapping with one. */
final class ScheduleForm {
    static final String KEY = "x-schedule";

    private static final String CRON = "cron";
    private static final List<String> KEYS = List.of(CRON, "timezone", "overlap", "keep");
    private static final List<String> OVERLAPS = List.of("skip", "replace", "allow");
    private static final String JOB = "replicated-job";

    private final Diagnostics.Collector diagnostics;

    private ScheduleForm(Diagnostics.Collector diagnostics) {
        this.diagnostics = diagnostics;
    }

    static Optional<Yaml> apply(Yaml value, Context context) {
        return switch (value) {
            case Yaml.Scalar scalar ->
                Optional.of(Yaml.Mapping.of(
                        List.of(new Yaml.Entry(new Yaml.Key(CRON, scalar.span()), scalar)), scalar.span()));
            case Yaml.Mapping mapping -> {
                mapping.entries().values().stream()
                        .filter(entry -> !KEYS.contains(entry.key().name()))
                        .forEach(entry -> context.warn(
                                entry.key().span(),
                                Code.UNKNOWN_KEY,
                                "`" + KEY + "` has no key `" + entry.key().name() + "`",
                                "use " + String.join(", ", KEYS)));
                yield mapping.get(CRON).isPresent()
                        ? Optional.of(mapping)
                        : context.refuse(
                                mapping.span(),
                                Code.INVALID_VALUE,
                                "`" + KEY + "` needs a `cron`",
                                "such as `0 3 * * *`");
            }
            case Yaml.Sequence list ->
                context.refuse(
                        list.span(), Code.INVALID_VALUE, "`" + KEY + "` is a cron expression", "such as `0 3 * * *`");
        };
    }

    static Optional<Schedule> bind(ValueReader service) {
        return service.mappingAt(KEY)
                .flatMap(schedule -> schedule.located(CRON)
                        .map(cron -> new Schedule(
                                cron,
                                schedule.located("timezone"),
                                schedule.located("overlap"),
                                schedule.located("keep"))));
    }

    static void check(Schedule schedule, Deploy deploy, Diagnostics.Collector diagnostics) {
        new ScheduleForm(diagnostics).check(schedule, deploy);
    }

    private void check(Schedule schedule, Deploy deploy) {
        var mode = deploy.mode().map(Located::value).orElse("replicated");
        if (!mode.equals(JOB)) {
            report(
                    deploy.mode().map(Located::span).orElse(schedule.cron().span()),
                    Code.CONFLICTING_KEYS,
                    "`" + KEY + "` does not fit mode `" + mode + "`",
                    "its tasks are meant to end: write `deploy: {mode: " + JOB + "}`");
        }
        problem(schedule.cron().value())
                .ifPresent(why -> report(
                        schedule.cron().span(),
                        Code.INVALID_VALUE,
                        "`" + schedule.cron().value() + "` is not a valid cron schedule",
                        why));
        schedule.timezone()
                .filter(zone -> !ZoneId.getAvailableZoneIds().contains(zone.value()))
                .ifPresent(zone -> report(
                        zone.span(),
                        Code.INVALID_VALUE,
                        "there is no time zone `" + zone.value() + "`",
                        Suggestion.didYouMean(zone.value(), ZoneId.getAvailableZoneIds())
                                .orElse("such as `Europe/Berlin`")));
        schedule.overlap()
                .filter(overlap -> !OVERLAPS.contains(overlap.value().toLowerCase(Locale.ROOT)))
                .ifPresent(overlap -> report(
                        overlap.span(),
                        Code.INVALID_VALUE,
                        "`" + overlap.value() + "` is no `overlap`",
                        "use " + String.join(", ", OVERLAPS)));
        schedule.keep()
                .filter(keep -> !keep.value().matches("[1-9]\\d?|100"))
                .ifPresent(keep -> report(
                        keep.span(),
                        Code.INVALID_VALUE,
                        "`keep` is a number of runs, from 1 to " + io.stackctl.spec.Schedule.KEEP_MOST,
                        "write `3`"));
    }

    /** Why a text is no cron expression; empty when it is one. */
    private static Optional<String> problem(String cron) {
        try {
            var _ = CronExpression.parse(cron);
            return Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of(String.valueOf(wrong.getMessage()));
        }
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
