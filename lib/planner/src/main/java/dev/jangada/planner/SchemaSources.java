package dev.jangada.planner;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.common.type.SchemaType;
import java.util.List;
import java.util.Optional;

/** Reads named data sets without their classes, for jobs that are not written in Java. */
public final class SchemaSources {
    private SchemaSources() {}

    /**
     * Does the same as {@link JobBuilder#load(String, Class, Class)}, with types from the stored schemas.
     *
     * @param keys the keys to read, or empty to read all
     */
    public static KeyedDataSet<Object, Object> load(
            JobBuilder job, String name, SchemaType keyType, SchemaType valueType, Optional<List<Object>> keys) {
        return ((GraphBuilder) job).stored(name, keyType.asKey(), valueType, keys);
    }
}
