"""Cleans a corpus: python3 corpus.py DOCUMENTS --output DIR

The input is JSON lines with a unique "id" and a "text". The job drops texts of poor quality, exact duplicates and near
duplicates, and writes the rest as Parquet. Of each set of duplicates, it keeps the document with the smallest id.
"""

from jangada import DataSet, Iteration, JobBuilder, KeyedDataSet, run

import corpus_rules as rules


def links_to_first(key: bytes, members) -> list:
    """Links the documents that share a band to the first of them, in both directions."""
    first, *others = sorted(members)
    return [link for other in others for link in ((first, other), (other, first))]


def later_members(job: JobBuilder, links: KeyedDataSet) -> DataSet:
    """Returns the documents that a chain of links connects to one with a smaller id."""
    changed = job.counter("relabeled")

    def relabel(label: int, offer: int) -> int:
        changed.add(offer < label)
        return min(label, offer)

    def spread(labels: KeyedDataSet, loop: Iteration) -> KeyedDataSet:
        loop.until(changed, lambda count: count == 0)
        offers = links.join(labels).map(lambda neighbor, label: (neighbor, label)).values().as_pairs().min()
        return labels.join(offers).map(relabel)

    labels = links.map(lambda member, neighbor: (member, min(member, neighbor))).as_pairs().min().iterate(100, spread)
    return labels.filter(lambda member, label: label != member).keys()


def to_row(document: dict) -> dict:
    return {"id": document["id"], "text": document["text"], "characters": len(document["text"])}


def define(job: JobBuilder) -> None:
    good = job.read_json().filter(lambda document: rules.is_good(document["text"]))
    sketches = good.map(lambda each: (each["id"], rules.digest(each["text"]), rules.bands(each["text"])))

    # The texts stay where they are. Only their hashes are shuffled.
    unique = sketches.key_by(lambda sketch: sketch[1]).min().values()
    bands = unique.flat_map_to_pairs(lambda sketch: [(band, sketch[0]) for band in sketch[2]])
    links = bands.reduce_groups(links_to_first)
    kept = unique.map(lambda sketch: sketch[0]).anti_join(later_members(job, links), int, int)

    rows = good.semi_join(kept, lambda document: document["id"], int).map(to_row)
    rows.write_parquet(schema={"id": int, "text": str, "characters": int})


if __name__ == "__main__":
    run(define)
