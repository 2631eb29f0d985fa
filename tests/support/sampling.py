"""Selects the share of the generated inputs that the default tests use."""
import math
import random


def share(config, items):
    """Returns all items, or with --sample the quarter that the seed selects. The order is kept."""
    if not config.getoption("sample"):
        return list(items)
    chosen = random.Random(config.getoption("seed")).sample(range(len(items)), math.ceil(len(items) / 4))
    return [items[index] for index in sorted(chosen)]
