package dev.jangada.integration.compatibility;

import dev.jangada.testsupport.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs the commands of {@link LaptopIT} without /proc, /sys, /dev/shm and setsid, which macOS lacks, and with a legacy
 * charset.
 */
@EnabledOnOs(OS.LINUX)
class LaptopWithoutLinuxIT extends LaptopIT {
    @Override
    List<String> wrapper() {
        List<String> words = new ArrayList<>(List.of(Tool.BUBBLEWRAP.require().toString(), "--dev-bind", "/", "/"));
        for (String hidden : List.of("/proc", "/sys", "/dev/shm")) {
            words.addAll(List.of("--tmpfs", hidden, "--remount-ro", hidden));
        }
        if (Files.exists(Path.of("/usr/bin/setsid"))) {
            words.addAll(List.of("--ro-bind", "/dev/null", "/usr/bin/setsid"));
        }
        // On Linux, the JDK finds its own libraries through /proc/self/exe.
        Path libraries = Path.of(System.getProperty("java.home"), "lib");
        words.addAll(List.of("--setenv", "LD_LIBRARY_PATH", libraries + ":" + libraries.resolve("server")));
        return words;
    }

    @Override
    String javaOptions() {
        return "-Dfile.encoding=windows-1252";
    }
}
