SHOWN = 2


def masked(name):
    return name[:SHOWN] + "*" * (len(name) - SHOWN)
