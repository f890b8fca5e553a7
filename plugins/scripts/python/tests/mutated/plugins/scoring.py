class Rule:
    weight = 1


class Short(Rule):
    weight = 3


class Long(Rule):
    def __init__(self):
        self.weight = 2 * 4


def score_length(word):
    return len(word) * 10 - 1


def by_name(name, word):
    return globals()["score_" + name](word)
