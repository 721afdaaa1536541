package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.operator.StorageFile.Kind;
import io.stackctl.simulation.operator.StorageFile.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates the commands of a {@link StorageScenario}. */
public final class StorageScript {
    private final SplittableRandom random;
    private final Kind kind;

    /** Many scripts write seldom, because an early write decides everything that follows. */
    private final boolean writesSeldom;

    private StorageScript(long seed) {
        random = new SplittableRandom(seed);
        kind = List.of(Kind.values()).get(Math.floorMod(seed, Kind.values().length));
        writesSeldom = random.nextBoolean();
    }

    public static List<String> of(long seed) {
        return new StorageScript(seed).commands();
    }

    private List<String> commands() {
        var commands = new ArrayList<>(List.of("mount " + word(kind), "release good " + writes(), "rest"));
        for (int left = 2 + random.nextInt(9); left > 0; left--) {
            commands.add(command());
            commands.add(
                    random.nextBoolean() ? "rest" : "wait " + random.nextInt(random.nextBoolean() ? 4_000 : 20_000));
        }
        return commands;
    }

    private String command() {
        return switch (random.nextInt(24)) {
            case 0, 1, 2 -> "release good " + writes();
            case 3, 4 -> "release " + oneOf("broken", "crashing") + " " + writes();
            case 5 -> "fail " + writes();
            case 6, 7, 8 -> "drain " + node();
            case 9 -> "activate";
            case 10, 11, 12 -> "lose " + node();
            case 13, 14 -> oneOf("return", "return", "reboot");
            case 15 -> oneOf("restart", "crash", "leader");
            case 16 -> "stop";
            case 17 -> "start";
            case 18 -> "scale " + random.nextInt(3);
            case 19 -> oneOf("rm", "rm", "renew");
            case 20 -> "constrain " + oneOf("n0", "n1", "n2", "none");
            default -> "toggle " + word(setting());
        };
    }

    private Setting setting() {
        Setting setting = List.of(Setting.values()).get(random.nextInt(Setting.values().length));
        boolean applies = switch (setting) {
            case READ_ONLY -> kind != Kind.IMAGE && kind != Kind.ANONYMOUS;
            case UNMOUNTED -> kind != Kind.IMAGE;
            case CONCURRENT, DISPOSABLE, START_FIRST -> true;
        };
        return applies ? setting : Setting.DISPOSABLE;
    }

    private String node() {
        return oneOf("own", "own", "own", "n" + random.nextInt(3));
    }

    private String writes() {
        Images.Writes[] moments = Images.Writes.values();
        return word(
                writesSeldom && random.nextBoolean() ? Images.Writes.NEVER : moments[random.nextInt(moments.length)]);
    }

    private String oneOf(String... words) {
        return words[random.nextInt(words.length)];
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
