package dev.penstock.replicator.doctor;

/** Versions of Postgres that can be read without losing changes or getting stuck. Pure. */
public final class ServerVersion {

    /** Supported versions, for messages. */
    public static final String EXPECTED = "Postgres 14.19, 15.14, 16.10, 17.6, 18 or later";

    private static final int OLDEST = 140_000;
    private static final int NOTICES_ATTACHED = 150_000;
    private static final int DECODES_ON_STANDBY = 160_000;
    private static final int DECODES_ON_DEMAND = 190_000;

    /**
     * First safe minor releases. Earlier ones silently drop all later changes of a table after an ALTER PUBLICATION
     * beside an open transaction. The first fix of that passed ever more cache invalidations from transaction to
     * transaction, until decoding ran out of memory at every attempt; these releases fixed it (release notes of 17.6).
     */
    private static final int[] FIRST_GOOD = {140_019, 150_014, 160_010, 170_006};

    private ServerVersion() {}

    /** @param number server_version_num, for example 180006 */
    public static boolean isSafe(int number) {
        return flaw(number).isEmpty();
    }

    /** Returns whether Penstock can read this version at all, whatever bugs it has. */
    static boolean isReadable(int number) {
        return number >= OLDEST;
    }

    /** Defect of this version; empty if there is none. */
    public static String flaw(int number) {
        if (!isReadable(number)) {
            return "it has no pgoutput as it is needed";
        }
        for (int good : FIRST_GOOD) {
            if (number / 10_000 == good / 10_000 && number < good - 1) {
                return "it can silently leave out every later change of a table whose publication is altered beside an open"
                        + " transaction";
            }
            if (number == good - 1) {
                return "where tables or publications are altered beside open transactions, decoding can fail for want of memory"
                        + " (invalid memory alloc request size), again at every attempt";
            }
        }
        return "";
    }

    /** Such a server goes on taking a table for unpublished if it had a change before it was attached to a published one. */
    public static boolean overlooksAttachedPartitions(int number) {
        return number < NOTICES_ATTACHED;
    }

    static boolean decodesOnStandby(int number) {
        return number >= DECODES_ON_STANDBY;
    }

    /** True from 19 on with wal_level = replica: the server enables logical decoding with its first logical slot. */
    public static boolean switchesDecodingOn(int number, String walLevel) {
        return number >= DECODES_ON_DEMAND && walLevel.equals("replica");
    }

    public static String text(int number) {
        return number / 10_000 + "." + number % 10_000;
    }
}
