package dev.jangada.worker.executor.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxRemedyTest {
    private static final String RESTRICTION = "proc/sys/kernel/apparmor_restrict_unprivileged_userns";
    private static final String PROFILE = "proc/self/attr/current";
    private static final String ERROR = "bwrap: setting up uid map: Permission denied";
    private static final String GENERAL = "allow user namespaces for bubblewrap (" + ERROR + ")";

    @TempDir
    private Path root;

    @Test
    void unknownCauseGetsTheGeneralAdviceAndTheError() throws IOException {
        write(RESTRICTION, "0");
        write("proc/sys/user/max_user_namespaces", "63000");
        filterSystemCalls();
        assertThat(onHost()).isEqualTo(GENERAL);
    }

    @Test
    void ubuntuIsToldOfTheProfileAndTheSysctl() throws IOException {
        write(RESTRICTION, "1");
        write(PROFILE, "unconfined");
        assertThat(onHost())
                .contains("AppArmor profile jangada-worker", "kernel.apparmor_restrict_unprivileged_userns=0", ERROR)
                .doesNotContain("chart", "bwrap-userns-restrict");
    }

    @Test
    void profileOfBubblewrapIsNamedWhateverTheSysctlSays() throws IOException {
        write("etc/apparmor.d/bwrap-userns-restrict", "");
        write(RESTRICTION, "1");
        assertThat(onHost()).contains("userns=0 and disable the profile bwrap-userns-restrict");
        write(RESTRICTION, "0");
        assertThat(onHost()).contains("or disable the profile").doesNotContain("sysctl");
        write("etc/apparmor.d/disable/bwrap-userns-restrict", "");
        assertThat(onHost()).isEqualTo(GENERAL);
    }

    @Test
    void workerUnderItsProfileIsNotToldToLoadIt() throws IOException {
        write(RESTRICTION, "1");
        write(PROFILE, "jangada-worker (enforce)");
        assertThat(onHost()).isEqualTo(GENERAL);
        assertThat(inKubernetes()).isEqualTo(GENERAL);
    }

    @Test
    void sysctlsThatForbidNamespacesAreNamed() throws IOException {
        write("proc/sys/kernel/unprivileged_userns_clone", "0");
        assertThat(onHost()).contains("kernel.unprivileged_userns_clone=1").doesNotContain("max_user");
        write("proc/sys/user/max_user_namespaces", "0");
        assertThat(inKubernetes()).contains("user.max_user_namespaces=");
    }

    @Test
    void podIsToldTheValuesOfTheChart() throws IOException {
        write(PROFILE, "cri-containerd.apparmor.d (enforce)");
        assertThat(inKubernetes())
                .contains("workers.podSecurityContext.appArmorProfile.type to Unconfined")
                .doesNotContain("seccomp");
        filterSystemCalls();
        write(RESTRICTION, "1");
        assertThat(inKubernetes())
                .contains("workers.podSecurityContext.seccompProfile.type to Unconfined")
                .contains("localhostProfile: jangada-worker")
                .doesNotContain("appArmorProfile.type");
    }

    @Test
    void containerIsToldTheOptionsOfDocker() throws IOException {
        write(".dockerenv", "");
        write(PROFILE, "docker-default (enforce)");
        filterSystemCalls();
        assertThat(onHost()).contains("--security-opt seccomp=unconfined", "--security-opt apparmor=unconfined");
        write(RESTRICTION, "1");
        assertThat(onHost()).contains("apparmor=jangada-worker").doesNotContain("apparmor=unconfined");
    }

    private String onHost() {
        return new SandboxRemedy(root, Map.of()).describe(ERROR);
    }

    private String inKubernetes() {
        return new SandboxRemedy(root, Map.of("KUBERNETES_SERVICE_HOST", "kubernetes")).describe(ERROR);
    }

    private void filterSystemCalls() throws IOException {
        write("proc/self/status", "Name:\tjava\nSeccomp:\t2\nSeccomp_filters:\t1");
    }

    private void write(String path, String line) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(requireNonNull(file.getParent()));
        Files.writeString(file, line + "\n");
    }
}
