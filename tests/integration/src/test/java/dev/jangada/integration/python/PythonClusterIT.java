package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.MinioServer;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a Python session as on a shared cluster: with certificates, a sandbox, data in S3, and a packed environment. */
@LongForm
@Tag("processes")
class PythonClusterIT {
    private static final String PACK = """
            python3 -c 'import sys, pyarrow; print("python=%d.%d" % sys.version_info[:2], "pyarrow-core=" + pyarrow.__version__)' > specs
            micromamba create -qy -p $PWD/env --override-channels -c conda-forge $(cat specs) libparquet
            conda-pack -q -p env -o env.tar
            rm -rf env
            """;

    private static final String PROGRAM = """
            import os, sys, jangada
            from decimal import Decimal

            class Model:
                def __call__(self, batch):
                    assert sys.prefix != PREFIX, "the task does not run in the packed environment"
                    if 7 in batch["id"].to_pylist():
                        raise ValueError("seven")
                    return batch

            PREFIX = sys.prefix
            with jangada.connect(environment="env.tar", warehouse="s3://bucket/warehouse") as session:
                session.of(range(100)).map(lambda n: {"id": n, "price": Decimal(n) / 4}).write_parquet("s3://bucket/in")
                rows = session.read_parquet("s3://bucket/in").map_batches(Model, memory="512MiB", on_error="skip", remember=True)
                print("rejected", rows.write_parquet("s3://bucket/out").counters["rejected"])
                written = session.read_parquet("s3://bucket/out")
                print(written.semi_join(session.of([6, 7, 99]), lambda row: row["id"], int).order_by(lambda row: row["id"]).collect())
            """;

    @Test
    void sessionReadsAndWritesParquetInS3(@TempDir Path directory) throws IOException {
        Tool.PYTHON_NEWEST.require();
        Tool.MICROMAMBA.require();
        UserShell shell = new UserShell(directory);
        try (MinioServer minio = MinioServer.start(directory)) {
            String settings =
                    "export AWS_ENDPOINT_URL_S3=%s AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s JANGADA_SANDBOX=auto; "
                            .formatted(
                                    minio.endpoint(), MinioServer.KEY.accessKeyId(), MinioServer.KEY.secretAccessKey());
            shell.succeed(PACK);
            shell.write("program.py", PROGRAM);

            String printed = shell.succeed(settings + """
                    unset JANGADA_SECURITY
                    trap 'jangada cluster stop --dir cluster' EXIT
                    JANGADA_MASTERS=$(jangada cluster start --dir cluster --master-count 1 --worker-count 1 --slots 2) python3 program.py
                    """);

            assertThat(printed)
                    .contains(
                            "rejected 1",
                            "[{'id': 6, 'price': Decimal('1.50')}, {'id': 99, 'price': Decimal('24.75')}]");
        }
    }
}
