package dev.jangada.master.codec;

import dev.jangada.core.access.Grants;
import dev.jangada.protocol.v1.Rights;

/** Converts the rights of a user to the message that workers enforce. */
public final class RightsCodec {
    private RightsCodec() {}

    /** Returns the message for {@code principal}, who is named as {@code USER@CA}. */
    public static Rights encode(Grants.Rights rights, String principal, String warehouse) {
        return Rights.newBuilder()
                .setPrincipal(principal)
                .addAllReads(rights.reads())
                .addAllWrites(rights.writes())
                .setWarehouse(warehouse)
                .setTrusted(rights.isTrusted())
                .build();
    }
}
