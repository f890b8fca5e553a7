package dev.jangada.data;

import dev.jangada.api.internal.DataSetNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.time.Clock;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The path by which a job names a data set: {@code data://NAME?home=WAREHOUSE}, or
 * {@code data://NAME?append&home=WAREHOUSE}. Masters treat it as an opaque path. The parameter is still called
 * {@code home} because the path is stored in the replicated state.
 *
 * @param warehouse the absolute location of the warehouse
 * @param name the data set's name
 * @param appends whether a job that writes here keeps the existing objects
 */
public record DataSetAddress(String warehouse, String name, boolean appends) {
    private static final Pattern FORM = Pattern.compile("data://([^?]+)\\?(append&)?home=(.+)", Pattern.DOTALL);

    /** Validates the name. */
    public DataSetAddress {
        DataSetNames.check(name);
    }

    /** Parses a job's input or output path. Returns empty if the path names files rather than a data set. */
    public static Optional<DataSetAddress> parse(String path) {
        Matcher matcher = FORM.matcher(path);
        return matcher.matches() && DataSetNames.isName(matcher.group(1))
                ? Optional.of(new DataSetAddress(matcher.group(3), matcher.group(1), matcher.group(2) != null))
                : Optional.empty();
    }

    /** Returns a job's input or output path in the form used in messages. */
    public static String displayName(String path) {
        return parse(path)
                .map(address -> DataSetNames.PREFIX + address.name + " in " + address.warehouse)
                .orElse(path);
    }

    /** Returns the data set's version log. Does not access the storage. */
    public VersionLog open(Storage storage) throws StorageException {
        return new VersionLog(new Warehouse(warehouse, storage, Clock.systemUTC()), name);
    }

    @Override
    public String toString() {
        return "data://" + name + (appends ? "?append&" : "?") + "home=" + warehouse;
    }
}
