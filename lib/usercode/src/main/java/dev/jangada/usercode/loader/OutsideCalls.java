package dev.jangada.usercode.loader;

import java.util.regex.Pattern;

/**
 * Knows the methods of the JDK through which code gets at something outside the job. A method is given as
 * {@code owner.name(descriptor)}.
 */
public final class OutsideCalls {
    private static final Pattern OPENS_FILE = Pattern.compile(
            "(java/nio/file/Files\\.(read\\w*|lines|newInputStream|newBufferedReader|newByteChannel|list|walk\\w*)"
                    + "|java/io/(FileInputStream|FileReader|RandomAccessFile)\\.<init>"
                    + "|java/nio/channels/\\w*FileChannel\\.open)\\(.*");

    /** All that has to do with a file counts, unless {@link #ONLY_NAMES} has it. */
    private static final Pattern HAS_FILE = Pattern.compile("java/(io/File|nio/file/(Files|FileSystems|spi/\\w+))\\..*"
            + "|java/util/(zip/Zip|jar/Jar)File\\.<init>.*|javax/xml/parsers/\\w+\\.parse\\(Ljava/lang/String;.*"
            + "|javax?/[^(]*\\([^)]*Ljava/(io/File|nio/file/Path);.*");

    /** These only compute with a path, or write to it. */
    private static final Pattern ONLY_NAMES = Pattern.compile("java/(io/(FileOutputStream|FileWriter|PrintWriter"
            + "|PrintStream)\\.|nio/file/(Path\\.|FileSystems\\.getDefault|Files\\.(write|create|delete|newOutputStream"
            + "|newBufferedWriter))|io/File\\.(<init>|get(Name|Path|Parent|Absolute)|to[A-Z]|isAbsolute|equals|hashCode"
            + "|compareTo|mkdir|create|delete)).*");

    private static final Pattern SERVICES = Pattern.compile("(java/nio/channels/\\w*(Socket|Datagram)Channel\\.open"
            + "|java/sql/DriverManager\\.getConnection|javax/sql/DataSource\\.getConnection"
            + "|java/net/((Datagram)?Socket\\.<init>|URL\\.(open\\w*|getContent)|InetAddress\\.get(All)?ByName)"
            + "|java/net/http/HttpClient\\.send\\w*|javax/net/(ssl/SSL)?SocketFactory\\.\\w+"
            + "|java/lang/(ProcessBuilder\\.start\\w*|Runtime\\.exec))\\(.*");

    /** The date, numbers without a seed, and native code. */
    private static final Pattern VARIES = Pattern.compile("(java/time/\\w+\\.now|java/lang/(Strict)?Math\\.random"
            + "|java/util/(UUID\\.randomUUID|random/RandomGenerator\\.(getDefault|of))"
            + "|java/lang/(System|Runtime)\\.load(Library)?)\\(.*|java/util/(Date|(Splittable)?Random)\\.<init>\\(\\)V"
            + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)V");

    private static final Pattern LOGGERS =
            Pattern.compile("(org/slf4j|ch/qos/logback|org/apache/(logging|log4j|commons/logging))/.*");

    private OutsideCalls() {}

    /** Returns whether a method reads the content of a file or a directory. */
    public static boolean opensFile(String method) {
        return OPENS_FILE.matcher(method).matches();
    }

    /** Returns whether the result of a method may depend on a file, if only on its existence. */
    public static boolean readsFile(String method) {
        return opensFile(method)
                || (HAS_FILE.matcher(method).matches()
                        && !ONLY_NAMES.matcher(method).matches());
    }

    /** Returns whether a method uses the network or starts a program. */
    public static boolean usesService(String method) {
        return SERVICES.matcher(method).matches();
    }

    /** Returns whether a method reads the date, draws a number without a seed, or loads native code. */
    public static boolean varies(String method) {
        return VARIES.matcher(method).matches();
    }

    /** Returns whether a class belongs to a logger, which reads settings that do not affect records. */
    public static boolean isLogger(String type) {
        return LOGGERS.matcher(type).matches();
    }

    /** Names a method in a message. */
    public static String shown(String owner, String name) {
        String type = owner.substring(owner.lastIndexOf('/') + 1);
        return name.equals("<init>") ? "new " + type : type + "." + name;
    }
}
