"""Only a task imports this module."""

STEPS = tuple(step * 3 for step in range(9))


def levy(count):
    return STEPS[count] + minimum()


def minimum():
    return 4


def yearly(cents):
    return cents * 12
