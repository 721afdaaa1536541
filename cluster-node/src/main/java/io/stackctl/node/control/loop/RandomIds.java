package io.stackctl.node.control.loop;

import io.stackctl.cluster.Ids;
import java.math.BigInteger;
import java.security.SecureRandom;

/** Generates Docker-style IDs: 25 base-36 characters from 129 random bits. */
public final class RandomIds implements Ids {
    private static final int LENGTH = 25;
    private static final int BITS = 129;
    private static final int RADIX = 36;

    private final SecureRandom random = new SecureRandom();

    @Override
    public String next() {
        var digits = new BigInteger(BITS, random).toString(RADIX);
        return "0".repeat(LENGTH - digits.length()) + digits;
    }
}
