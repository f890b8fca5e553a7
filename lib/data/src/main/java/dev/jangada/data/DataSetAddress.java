package dev.jangada.data;

import dev.jangada.api.internal.DataSetNames;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.time.Clock;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Locates a named data set as the input or output of a job: {@code data://NAME?home=HOME}, or {@code data://NAME?append&home=HOME}.
 * Masters take that for a path like others.
 *
 * @param warehouse the absolute place of the home
 * @param name the data set's name
 * @param appends whether a job that writes there keeps the objects that it finds
 */
public record DataSetAddress(String warehouse, String name, boolean appends) {
    private static final Pattern FORM = Pattern.compile("data://([^?]+)\\?(append&)?home=(.+)", Pattern.DOTALL);

    /** Checks the name. */
    public DataSetAddress {
        DataSetNames.check(name);
    }

    /** The data set that a path of a job stands for; empty if it is that of files. */
    public static Optional<DataSetAddress> parse(String path) {
        Matcher matcher = FORM.matcher(path);
        return matcher.matches() && DataSetNames.isName(matcher.group(1))
                ? Optional.of(new DataSetAddress(matcher.group(3), matcher.group(1), matcher.group(2) != null))
                : Optional.empty();
    }

    /** A path of a job as people read it. */
    public static String displayName(String path) {
        return parse(path)
                .map(address -> DataSetNames.PREFIX + address.name + " in " + address.warehouse)
                .orElse(path);
    }

    /** The data set's versions. Touches nothing. */
    public VersionLog open(Storage storage) throws StorageException {
        return new VersionLog(new Warehouse(warehouse, storage, Clock.systemUTC()), name);
    }

    @Override
    public String toString() {
        return "data://" + name + (appends ? "?append&" : "?") + "home=" + warehouse;
    }
}
