"""The command gofka."""

import os
import signal
import subprocess
import sys

from gofka._launcher import GofkaError, call


def main() -> None:
    try:
        command, environment = call(sys.argv[1:])
    except GofkaError as refusal:
        sys.exit(f"gofka: {refusal}")
    if sys.platform == "win32":
        # Windows can't replace a process. Its console sends Ctrl-C to Java, too.
        signal.signal(signal.SIGINT, lambda *_: None)
        sys.exit(subprocess.call(command, env=environment))
    if __name__ != "__main__":  # With "python -m gofka", the first argument is no command.
        environment["_GOFKA_CALLED"] = sys.argv[0]
    os.execve(command[0], list(command), environment)


if __name__ == "__main__":
    main()
