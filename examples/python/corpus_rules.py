"""The rules of the corpus pipeline. They know nothing of Jangada, so they are easy to test."""

import hashlib
import zlib

import numpy as np

# The limits of the quality filter are those of Gopher (Rae et al., 2021, appendix A).
MIN_WORDS, MAX_WORDS = 50, 100_000
MIN_WORD_LENGTH, MAX_WORD_LENGTH = 3, 10
MAX_SYMBOLS_PER_WORD = 0.1
STOP_WORDS = {"the", "be", "to", "of", "and", "that", "have", "with"}

# Two documents share a band with the probability 1 - (1 - s**8)**8, where s is the Jaccard similarity of their sets of
# 5 consecutive words. That is 3% for s = 0.5, and 99% for s = 0.9 (Broder, 1997; Leskovec et al., chapter 3).
SHINGLE_WORDS, BANDS, BAND_SIZE = 5, 8, 8
_FACTORS = np.frombuffer(hashlib.shake_128(b"minhash").digest(4 * BANDS * BAND_SIZE), "<u4").reshape(-1, 1) | 1


def is_good(text: str) -> bool:
    """Returns whether a text looks like English prose."""
    words = text.split()
    return (
        MIN_WORDS <= len(words) <= MAX_WORDS
        and MIN_WORD_LENGTH <= len(text) / len(words) - 1 <= MAX_WORD_LENGTH
        and text.count("#") + text.count("...") <= MAX_SYMBOLS_PER_WORD * len(words)
        and len(STOP_WORDS.intersection(words)) >= 2
    )


def digest(text: str) -> bytes:
    return hashlib.sha256(text.encode()).digest()[:16]


def bands(text: str) -> list[bytes]:
    """Returns the bands of a text's MinHash signature. Similar texts probably have one in common."""
    words = np.fromiter(map(zlib.crc32, text.lower().encode().split()), np.uint32)
    shingles: np.ndarray = np.zeros(max(1, len(words) - SHINGLE_WORDS + 1), np.uint32)
    for start in range(min(SHINGLE_WORDS, len(words))):
        shingles = (shingles ^ shingles >> 15) * np.uint32(0x9E3779B1) + words[start : start + len(shingles)]
    signature = (_FACTORS * shingles).min(axis=1).reshape(BANDS, BAND_SIZE)
    return [bytes([number]) + band.tobytes() for number, band in enumerate(signature)]
