package io.stackctl.spec;

/**
 * Validates the names of services and networks, which are used in DNS queries. The rule matches that of Docker's swarm
 * manager.
 */
public final class DnsName {
    /** The maximum length of a name. */
    public static final int LONGEST = 63;

    private DnsName() {}

    public static boolean tooLong(String name) {
        return name.length() > LONGEST;
    }

    /**
     * Whether the name is within the length limit and consists of letters and digits, with {@code -} and {@code _}
     * allowed between them.
     */
    public static boolean valid(String name) {
        if (name.isEmpty() || tooLong(name)) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isLetterOrDigit(name.charAt(i)) && name.charAt(i) != '-' && name.charAt(i) != '_') {
                return false;
            }
        }
        return isLetterOrDigit(name.charAt(0)) && isLetterOrDigit(name.charAt(name.length() - 1));
    }

    /** Like {@link #valid}, but dots may separate the parts, as Docker Compose allows in the name of a network. */
    public static boolean validForNetwork(String name) {
        return !name.contains("..") && valid(name.replace('.', '-'));
    }

    private static boolean isLetterOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
