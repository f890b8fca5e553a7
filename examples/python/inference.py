"""Detects the language of each row of a table: python3 inference.py TEXTS --output DIR

The input is Parquet with a column "text". The model is that of langdetect, a naive Bayes classifier of 55 languages.
"""

import pyarrow as pa
from jangada import JobBuilder, run
from langdetect.detector_factory import PROFILES_DIRECTORY, DetectorFactory


class Detector:
    def __init__(self) -> None:
        self.model = DetectorFactory()
        self.model.load_profile(PROFILES_DIRECTORY)
        self.model.set_seed(0)  # Each attempt must give the same result.

    def language(self, text: str) -> str:
        detector = self.model.create()
        detector.append(text)
        return detector.detect()

    def __call__(self, batch: pa.Table) -> pa.Table:
        return batch.append_column("language", pa.array([self.language(text) for text in batch["text"].to_pylist()]))


def define(job: JobBuilder) -> None:
    job.read_parquet().map_batches(Detector, size=256, memory="1GiB", on_error="skip").write_parquet()


if __name__ == "__main__":
    run(define)
