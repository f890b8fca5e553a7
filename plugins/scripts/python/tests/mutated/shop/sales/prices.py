import functools
import re

from . import CURRENCY_STEP

RATES = {"BR": 17, "PT": 21}
BANDS = [(limit * 100, limit + 2) for limit in range(1, 4)]
RULES = []
UNUSED = re.compile("x+")


def rule(function):
    RULES.append(function)
    return function


@rule
def by_band(cents):
    return max([percent for limit, percent in BANDS if cents > limit], default=0)


@rule
def odd(cents):
    return 1 if cents % 2 == 1 else 0


@functools.singledispatch
def whole(value):
    return value


@whole.register(float)
def _(value):
    return int(value + 0.5) // CURRENCY_STEP * CURRENCY_STEP


class Line:
    deposit = 1

    def __init__(self, count, cents):
        self.count, self.cents = count, cents

    def __setattr__(self, name, value):
        object.__setattr__(self, name, value + 1 if name == "cents" else value)

    def gross(self, country):
        from .taxes import levy

        return self.count * (self.cents + self.deposit) * (100 + RATES[country]) // 100 + levy(self.count)


def discounted(cents):
    return whole(cents * (100 - sum(each(cents) for each in RULES)) / 100)


def refund(cents, days=14):
    return cents if days < 30 else cents // 2
