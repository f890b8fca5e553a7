package dev.jangada.master.codec;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * Converts between an enum of the core and a protobuf enum whose constants have the same names with a prefix. The
 * constructor fails if a constant has no counterpart.
 */
final class EnumCodec<C extends Enum<C>, P extends Enum<P>> {
    private final Map<C, P> encoded;
    private final Map<P, C> decoded;

    EnumCodec(Class<C> core, Class<P> proto, String prefix) {
        Map<C, P> there = new EnumMap<>(core);
        Map<P, C> back = new EnumMap<>(proto);
        for (C constant : core.getEnumConstants()) {
            P counterpart = Enum.valueOf(proto, prefix + constant.name());
            there.put(constant, counterpart);
            back.put(counterpart, constant);
        }
        encoded = Collections.unmodifiableMap(there);
        decoded = Collections.unmodifiableMap(back);
    }

    P encode(C constant) {
        P counterpart = encoded.get(constant);
        if (counterpart == null) {
            throw new IllegalStateException("no counterpart for " + constant);
        }
        return counterpart;
    }

    C decode(P constant) throws MalformedMessageException {
        C counterpart = decoded.get(constant);
        if (counterpart == null) {
            throw new MalformedMessageException("unknown constant " + constant);
        }
        return counterpart;
    }
}
