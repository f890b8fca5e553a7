package dev.jangada.data;

import java.util.Optional;

/**
 * A run that holds records in the earlier layout, which a reader {@linkplain EarlierEncoding converts}. The components
 * are fields of a version's file.
 *
 * @param tag the tag of the run
 * @param schemas the schemas that it was written with
 */
public record EarlierRun(String tag, Schemas schemas) {
    /** Converts the objects of the run. */
    record Conversion(EarlierEncoding keys, EarlierEncoding values) {
        /** Returns whether the keys get other hashes, so that any part may hold keys of any partition. */
        boolean movesKeys() {
            return keys.changesBytes();
        }

        StoredObject upgrade(StoredObject object) {
            return new StoredObject(keys.upgrade(object.key()), values.upgrade(object.value()));
        }
    }

    /** Returns the conversion to the given schemas, or empty if they describe other objects. */
    Optional<Conversion> to(Schemas wanted) {
        return EarlierEncoding.between(schemas.keys(), wanted.keys())
                .flatMap(keys -> EarlierEncoding.between(schemas.values(), wanted.values())
                        .map(values -> new Conversion(keys, values)));
    }
}
