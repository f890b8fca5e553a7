package dev.jangada.storage.hadoop;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds what would give the code of a job the worker's identity in Hadoop, although the job names no path there. */
final class HadoopIdentity {
    private static final List<String> CREDENTIALS =
            List.of("KRB5CCNAME", "KRB5_KTNAME", "KRB5_CLIENT_KTNAME", "HADOOP_TOKEN_FILE_LOCATION");

    /** Without Kerberos, a NameNode believes any user name. With it, the site files lead to the worker's ticket. */
    private static final Pattern CLUSTER_OR_KEY =
            Pattern.compile("(?i)(hdfs|viewfs|jceks)://|dfs\\.nameservices|secret|password|account\\.key|keytab");

    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");

    private HadoopIdentity() {}

    /** Returns the cause and the remedy, as {@link dev.jangada.storage.StorageProvider#exposure} does. */
    static Optional<String> exposure(Map<String, String> environment, Optional<String> configuration)
            throws StorageException {
        Optional<String> place =
                CREDENTIALS.stream().filter(environment::containsKey).findFirst();
        for (String name : List.of("core-site.xml", "hdfs-site.xml")) {
            Optional<Path> file = configuration.map(directory -> Path.of(directory, name));
            if (place.isEmpty() && file.isPresent() && namesClusterOrKey(file.get())) {
                place = file.map(Path::toString);
            }
        }
        return place.map(where -> "Code could use the worker's identity in Hadoop, through " + where
                + ": add workers that have no access to Hadoop's file systems");
    }

    private static boolean namesClusterOrKey(Path file) throws StorageException {
        try {
            return Files.isReadable(file)
                    && CLUSTER_OR_KEY
                            .matcher(COMMENT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                                    .replaceAll(""))
                            .find();
        } catch (IOException e) {
            throw StorageException.temporary("Cannot read " + file + ": " + e + "; check its disk.", e);
        }
    }
}
