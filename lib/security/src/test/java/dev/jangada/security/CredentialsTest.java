package dev.jangada.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialsTest {
    @TempDir
    private Path directory;

    private CertificateAuthority ca() {
        CertificateAuthority ca = new CertificateAuthority(directory);
        return ca.exists() ? ca : ca.create("blue");
    }

    private Credentials issue(String holder, Duration validity) {
        return Credentials.in(
                ca().issue(holder, List.of(), validity, ca().place(holder.split("/")[0], holder.split("/")[1])));
    }

    private Credentials issue(String holder) {
        return issue(holder, Duration.ofDays(365));
    }

    @Test
    void certificateHolderCannotIssueOtherIdentities() throws Exception {
        KeyRing master = issue("master/m1").ring();
        KeyRing worker = issue("worker/w1").ring();
        Certificates.Signer forged = Certificates.issue(
                new Certificates.Signer(worker.chain.get(0), worker.key),
                master.identity,
                List.of(),
                Instant.now().plusSeconds(600));
        assertThatThrownBy(() -> master.verify(List.of(forged.certificate(), worker.chain.get(0))))
                .hasMessageContaining("does not trust");
    }

    @Test
    void jobCertificateIsValidOnlyFromItsWorkerAndCannotIssueOthers() throws Exception {
        KeyRing holder = issue("worker/w2").ring();
        Credentials jobCertificate = Credentials.of(issue("worker/w1").issueJobCertificate("job-1"));
        assertThat(holder.verify(jobCertificate.ring().chain)).hasToString("job/job-1");
        assertThatThrownBy(() -> holder.verify(Credentials.of(jobCertificate.issueJobCertificate("job-2"))
                        .ring()
                        .chain))
                .hasMessageContaining("not signed by a worker");
        assertThatThrownBy(
                        () -> holder.verify(List.of(jobCertificate.ring().chain.get(0), holder.chain.get(0))))
                .hasMessageContaining("not signed by a worker");
        assertThatThrownBy(() -> holder.verify(jobCertificate.ring().chain.subList(0, 1)))
                .isInstanceOf(CertificateException.class);
    }

    @Test
    void jobCertificateIsValidByTheClustersDateAlthoughTheWorkersClockIsWrong() throws Exception {
        Instant clusterDate = Instant.now().minus(Duration.ofDays(2));
        Credentials worker = issue("worker/w1");
        worker.setClusterDate(clusterDate);
        var own = Credentials.of(worker.issueJobCertificate("job-1")).ring().chain;
        own.get(0).checkValidity(Date.from(clusterDate));
        own.get(0).checkValidity();

        KeyRing other = issue("worker/w2").ring();
        Certificates.Signer byRightClock = Certificates.issue(
                new Certificates.Signer(other.chain.get(0), other.key),
                Identity.claimedBy(own.get(0)),
                List.of(),
                clusterDate,
                clusterDate.plus(Duration.ofDays(1)));
        var shown = List.of(byRightClock.certificate(), other.chain.get(0));
        assertThat(worker.ring().verify(shown, worker.clusterDate())).hasToString("job/job-1");
        assertThatThrownBy(() -> worker.ring().verify(shown)).hasMessageContaining("expired");
    }

    @Test
    void peerIsValidByTheClustersDateAlthoughThisClockIsWrong() throws Exception {
        Credentials master = issue("master/m1");
        var shown = issue("user/ana/view", Duration.ofMinutes(-1)).ring().chain;
        Instant end = shown.get(0).getNotAfter().toInstant();

        assertThat(master.ring().verify(shown, end.minusSeconds(1))).hasToString("user/ana");
        assertThatThrownBy(() -> master.ring().verify(shown, end.plusSeconds(1)))
                .hasMessageContaining("expired");
        assertThatThrownBy(() -> master.ring().verify(shown, end.minus(Duration.ofDays(1))))
                .hasMessageContaining("expired");
    }

    @Test
    void loginTokenIdentifiesOneUserAndExpires() throws Exception {
        Credentials master = issue("master/m1");
        Credentials ana = issue("user/ana/view");
        String[] own = LoginToken.of(ana).split("\\.");
        String[] boss = LoginToken.of(issue("user/boss/operate")).split("\\.");
        assertThat(LoginToken.verify(LoginToken.of(ana), master)).isEqualTo(ana.identity());
        for (String token : List.of(
                own[0] + "." + boss[1] + "." + own[2],
                own[0] + ".AAAA.AAAA",
                "",
                LoginToken.of(master),
                LoginToken.of(ana, Instant.now().minusSeconds(5)),
                LoginToken.of(ana, Instant.now().plus(Duration.ofDays(2))))) {
            assertThatThrownBy(() -> LoginToken.verify(token, master)).isInstanceOf(CertificateException.class);
        }
    }

    @Test
    void expiryProducesAWarning() {
        assertThat(issue("worker/w1").warning()).isEmpty();
        assertThat(issue("worker/w2", Duration.ofSeconds(90)).warning().orElseThrow())
                .startsWith("The certificate of worker/w2 expire");
    }

    @Test
    void stepsToANewAuthorityAreRefusedOutOfOrder() {
        issue("master/m1");
        assertThatThrownBy(ca()::switchToNext).hasMessageContaining("rotate add");
        ca().addNext();
        ca().addNext();
        assertThatThrownBy(ca()::dropFormer).hasMessageContaining("rotate switch");
        ca().switchToNext();
        ca().dropFormer();
        assertThat(Credentials.in(ca().place("master", "m1")).checked().ring().authorities)
                .hasSize(1);
    }

    @Test
    void poolIsTheWorkersOfItsPrefix() {
        Identity pool = issue("pool/batch").identity();
        assertThat(Stream.of("batch-7", "batch", "batch2-7", "w1").filter(pool::isWorker))
                .containsExactly("batch-7");
    }
}
