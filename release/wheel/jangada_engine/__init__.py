"""An installation of Jangada inside a wheel. It provides the command ``jangada``, and needs Java 25 or later."""

import os
import subprocess
import sys


def main() -> int:
    """Runs the launcher with the arguments of this process."""
    launcher = os.path.join(os.path.dirname(os.path.abspath(__file__)), "bin", "jangada")
    if os.name == "nt":
        return subprocess.call([launcher + ".cmd", *sys.argv[1:]])
    os.execv(launcher, [launcher, *sys.argv[1:]])
