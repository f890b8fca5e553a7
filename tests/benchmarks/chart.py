"""Draws the chart of the performance page as SVG."""

import math

#: The systems in the chart. The colors are from Okabe and Ito's palette for color blindness.
COLORS = {"Jangada": "#0072b2", "DuckDB JDBC": "#e69f00", "Spark": "#999999"}

_WIDTH = 760
_LABELS = 120
_TOP = 60
_BAR = 11
_GAP = 9
_TICK_SECONDS = 20


def _text(x, y, text, attributes=""):
    return f'<text x="{x:.0f}" y="{y:.0f}"{attributes}>{text}</text>'


def _box(x, y, width, color):
    return f'<rect x="{x:.0f}" y="{y:.0f}" width="{width:.1f}" height="{_BAR - 1}" fill="{color}"/>'


def bars(title, programs):
    """Returns a chart with a group of bars for each program, given the seconds of each system by program."""
    longest = max(seconds for costs in programs.values() for seconds in costs.values())
    ticks = math.ceil(longest / _TICK_SECONDS)
    scale = (_WIDTH - _LABELS - 40) / (ticks * _TICK_SECONDS)
    height = _TOP + sum(len(costs) * _BAR + _GAP for costs in programs.values()) + 20
    shapes = [
        f'<rect width="{_WIDTH}" height="{height}" fill="white"/>',
        _text(_LABELS, 20, title, ' font-size="14" font-weight="bold"'),
    ]
    for place, (system, color) in enumerate(COLORS.items()):
        shapes += [_box(_LABELS + 130 * place, 32, _BAR, color), _text(_LABELS + 130 * place + 16, 41, system)]
    for seconds in range(0, (ticks + 1) * _TICK_SECONDS, _TICK_SECONDS):
        x = _LABELS + seconds * scale
        shapes.append(f'<path d="M{x:.0f} {_TOP - 5}V{height - 22}" stroke="#dddddd"/>')
        shapes.append(_text(x, height - 8, seconds, ' text-anchor="middle"'))
    y = _TOP
    for program, costs in programs.items():
        shapes.append(_text(_LABELS - 8, y + len(costs) * _BAR / 2 + 3, program, ' text-anchor="end"'))
        for system, seconds in costs.items():
            shapes.append(_box(_LABELS, y, seconds * scale, COLORS[system]))
            shapes.append(_text(_LABELS + seconds * scale + 4, y + _BAR - 2, f"{seconds:.1f}", ' font-size="10"'))
            y += _BAR
        y += _GAP
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {_WIDTH} {height}" width="{_WIDTH}"'
        f' font-family="sans-serif" font-size="12">\n<title>{title}</title>\n' + "\n".join(shapes) + "\n</svg>\n"
    )
