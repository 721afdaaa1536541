package io.stackctl.e2e;

import java.util.List;

/**
 * The parts of {@link SiteScenario} to run.
 *
 * @param rounds how many nodes each phase takes down
 * @param mebibytes the size of the database in the phases {@code cost} and {@code drain}
 */
public record SiteOptions(List<String> sites, List<String> phases, int rounds, int mebibytes) {
    private static final List<String> SITES = List.of("standby", "patroni");
    private static final List<String> PHASES = List.of("power", "partition", "cost", "drain");

    /** Each part is a site, a phase, a number of rounds or a size such as {@code 100M}. The default is everything. */
    public static SiteOptions parse(List<String> parts) {
        int rounds = 3;
        int mebibytes = 2048;
        for (var part : parts) {
            if (part.matches("[123]")) {
                rounds = Integer.parseInt(part);
            } else if (part.matches("\\d+M")) {
                mebibytes = Integer.parseInt(part.replace("M", ""));
            } else if (!SITES.contains(part) && !PHASES.contains(part)) {
                throw new IllegalArgumentException("%s is not one of %s or %s, 1 to 3 rounds, or a size such as 100M"
                        .formatted(part, SITES, PHASES));
            }
        }
        return new SiteOptions(select(SITES, parts), select(PHASES, parts), rounds, mebibytes);
    }

    private static List<String> select(List<String> all, List<String> parts) {
        var named = all.stream().filter(parts::contains).toList();
        return named.isEmpty() ? all : named;
    }
}
