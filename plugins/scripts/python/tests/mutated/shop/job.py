"""A job with classes, enums, decorators and a package with state. The mutation test edits it."""

import dataclasses
import enum
import functools
import os
from typing import NamedTuple

import jangada
import sales.audit
from sales import prices
from sales.prices import discounted

SHIPPING = {"BR": 7, "PT": 4}
FREE_FROM = 150
prices.RATES["PT"] = 23
prices.Line.deposit = 2


class Size(enum.Enum):
    SMALL = 1, 3
    LARGE = 2, 8

    def __init__(self, rank, packing):
        self.packing = packing + rank


class Stop(NamedTuple):
    country: str
    days: int = 3


class Rounded(type):
    def step(cls):
        return 5


@dataclasses.dataclass
class Order(metaclass=Rounded):
    customer: str
    cents: int
    stop: Stop
    bonus: int = 11

    def __post_init__(self):
        self.total = self.cents

    @property
    def total(self):
        return self._total - self._total % type(self).step()

    @total.setter
    def total(self, cents):
        self._total = cents * 3 + self.bonus

    def __len__(self):
        return self.stop.days + 1

    def points(self):
        return self.total // 7


def plus(extra):
    def decorate(function):
        @functools.wraps(function)
        def wrapper(*arguments):
            return function(*arguments) + extra

        return wrapper

    return decorate


@plus(6)
@functools.lru_cache(maxsize=None)
def shipping(country, handling=9):
    return SHIPPING[country] + handling + int(os.environ.get("SHOP_FEE", 1))


def parse(line):
    customer, country, count, cents = line.split(",")
    size = Size.LARGE if int(count) > 2 else Size.SMALL
    goods = discounted(prices.Line(int(count), int(cents)).gross(country))
    return Order(customer, goods + size.packing + (shipping(country) if goods < FREE_FROM else 0), Stop(country))


def rank(points, limit=400):
    return "gold" if points >= limit else "silver"


def define(job):
    least = job.arg("least", 20)
    orders = job.read_text().map(parse).cache()
    scores = orders.map(lambda order: (order.customer, order.points() * len(order))).cache()
    totals = scores.filter(lambda score: score[1] > least).as_pairs().reduce(lambda a, b: a + b)
    totals.map(lambda customer, points: (sales.audit.masked(customer), rank(points), points % 1000)).write_text()


jangada.run(define)
