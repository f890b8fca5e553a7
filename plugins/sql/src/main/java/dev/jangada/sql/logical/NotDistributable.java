package dev.jangada.sql.logical;

import java.io.IOException;

/** Says that a part of a plan must run in one task. The message is a noun phrase, such as "a recursive query". */
final class NotDistributable extends IOException {
    NotDistributable(String what) {
        super(what);
    }

    static void unless(boolean isKnown, String what) throws NotDistributable {
        if (!isKnown) {
            throw new NotDistributable(what);
        }
    }
}
