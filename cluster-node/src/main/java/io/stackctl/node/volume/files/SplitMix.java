package io.stackctl.node.volume.files;

/** A fast 64-bit hash of a sequence of numbers. */
public final class SplitMix {
    private SplitMix() {}

    /** Extends a hash by a value, with the SplitMix64 function. */
    public static long hash(long hash, long value) {
        long bits = (hash ^ value) + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
