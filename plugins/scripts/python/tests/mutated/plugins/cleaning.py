def strip(word):
    return word.strip(".,")


def shorten(word):
    return word[: limit() + 1]


def limit():
    return 2
