package dev.jangada.benchmarks.suite;

/** Defines a workload that is measured: the same work, done by each contestant that can. */
enum Workload {
    WORD_COUNT_STRINGS("word count over String", Input.TEXT, false),
    WORD_COUNT_VIEWS("word count over Utf8 views", Input.TEXT, false),
    SORT("sort, total order", Input.RECORDS, true),
    GREP("grep, rare match", Input.TEXT, false),
    INDEX("inverted index of documents", Input.DOCUMENTS, false),
    VISITS("visits by country", Input.VISITS, false),
    PAGE_RANK("PageRank, " + Inputs.ROUNDS + " rounds", Input.LINKS, false),
    K_MEANS("k-means, " + Inputs.ROUNDS + " rounds", Input.POINTS, false),
    TF_IDF("TF-IDF", Input.ARTICLES, false);

    /** Names an input of a workload. */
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

    /** Whether the order of the output's lines matters. */
    boolean isOrdered() {
        return isOrdered;
    }

    /** Whether lines have fractions, whose last digits depend on who has computed them. */
    boolean hasFractions() {
        return this == PAGE_RANK || this == K_MEANS || this == TF_IDF;
    }
}
