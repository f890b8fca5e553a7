package dev.jangada.benchmarks.suite;

/** The benchmark jobs. Every system that supports a workload must produce the same output. */
enum Workload {
    WORD_COUNT_STRINGS("word count over String", Input.TEXT, false),
    WORD_COUNT_VIEWS("word count over Utf8 views", Input.TEXT, false),
    SORT("sort, total order", Input.RECORDS, true),
    GREP("grep, rare match", Input.TEXT, false),
    INDEX("inverted index of documents", Input.DOCUMENTS, false),
    VISITS("visits by country", Input.VISITS, false),
    PAGE_RANK("PageRank, " + Inputs.ITERATIONS + " iterations", Input.LINKS, false),
    K_MEANS("k-means, " + Inputs.ITERATIONS + " iterations", Input.POINTS, false),
    TF_IDF("TF-IDF", Input.ARTICLES, false);

    /** The kinds of generated input. */
    enum Input {
        TEXT,
        RECORDS,
        DOCUMENTS,
        VISITS,
        LINKS,
        POINTS,
        ARTICLES
    }

    private final String title;
    private final Input input;
    private final boolean isOrdered;

    Workload(String title, Input input, boolean isOrdered) {
        this.title = title;
        this.input = input;
        this.isOrdered = isOrdered;
    }

    String title() {
        return title;
    }

    Input input() {
        return input;
    }

    /** Returns whether the order of the output lines matters. */
    boolean isOrdered() {
        return isOrdered;
    }

    /** Returns whether the output has floating-point values, whose last digits vary between systems. */
    boolean hasFractions() {
        return this == PAGE_RANK || this == K_MEANS || this == TF_IDF;
    }
}
