import cleaning

SUFFIX = "!"


def limit():
    return 2 + 1


cleaning.limit = limit
