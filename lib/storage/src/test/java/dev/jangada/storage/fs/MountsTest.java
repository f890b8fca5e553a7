package dev.jangada.storage.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountsTest {

    private static final String ROOT = "32 2 254:0 / / rw,relatime shared:1 - ext4 /dev/vda rw\n";

    private static Mount mounted(String system) {
        return new Mounts(ROOT + "40 32 0:50 / /my\\040data rw - " + system + "\n")
                .holding(Path.of("/my data/out"))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nfs s:/e rw,vers=3,soft,proto=tcp        | the NFS option soft,    | mount it with hard
            nfs4 s:/e rw,vers=4.2,softerr,softreval  | the NFS option softerr, | mount it with hard
            nfs4 s:/e rw,vers=4.1,hard,nocto         | the NFS option nocto    | mount it without nocto
            fuse.s3fs s3fs rw,user_id=0              | a mount of s3fs         | s3://
            fuse.gcsfuse bucket rw,user_id=0         | a mount of gcsfuse      | s3://
            fuse.goofys bucket rw,user_id=0          | a mount of goofys       | s3://
            fuse.rclone remote:bucket rw,user_id=0   | a mount of rclone       | s3://
            fuse mountpoint-s3 rw,user_id=0          | mount of mountpoint-s3  | s3://
            fuse blobfuse2 rw,user_id=0              | a mount of blobfuse2    | s3://
            """)
    void unsafeMountIsNamedWithItsCauseAndRemedy(String system, String cause, String remedy) {
        assertThat(mounted(system).hazard().orElseThrow())
                .startsWith("/my data is ")
                .contains(cause, remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nfs4 s:/e rw,vers=4.2,hard,proto=tcp,local_lock=none | true
            nfs s:/e rw,vers=3,hard,softreval,local_lock=flock   | true
            nfs s:/e rw,vers=3,hard,nolock,local_lock=all        | false
            nfs s:/e rw,vers=3,hard,local_lock=posix             | false
            cifs //s/e rw,vers=3.1.1,soft                        | true
            cifs //s/e rw,vers=3.1.1,soft,nobrl                  | false
            lustre s@tcp:/e rw,localflock                        | false
            fuse.sshfs me@s:/e rw,user_id=0                      | false
            bcachefs /dev/sdb rw                                 | true
            tmpfs  rw                                            | true
            """)
    void otherMountIsAcceptedAndMayHaveLocalLocks(String system, boolean hasGlobalLocks) {
        assertThat(mounted(system).hazard()).isEmpty();
        assertThat(mounted(system).hasGlobalLocks()).isEqualTo(hasGlobalLocks);
    }

    @Test
    void laterMountHidesWhatWasAtOrBelowItsMountPoint() {
        Mounts mounts = new Mounts("""
                41 32 0:51 / /a/b rw - fuse.s3fs s3fs rw
                43 42 0:53 / /a rw - nfs4 s:/e rw
                42 32 0:52 / /a rw - autofs systemd-1 rw
                """ + ROOT);

        assertThat(mounts.holding(Path.of("/a/b/out")).map(Mount::id)).contains("43");
        assertThat(mounts.holding(Path.of("/ab")).map(Mount::id)).contains("32");
        assertThat(new Mounts("").holding(Path.of("/a"))).isEmpty();
    }
}
