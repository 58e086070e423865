"""Calls the script that starts the wheel's jar on the wheel's Java."""

import os
import platform
import re
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple


class GofkaError(RuntimeError):
    """Gofka can't run here, or has refused or failed to do something."""


class Call(NamedTuple):
    command: list[str] | str
    environment: dict[str, str]


def call(arguments: Sequence[str]) -> Call:
    scripts = Path(__file__).resolve().parent / "installation" / "bin"
    if not scripts.is_dir():
        lacks = " without glibc" if sys.platform == "linux" and platform.libc_ver()[0] != "glibc" else ""
        raise GofkaError(
            f"This wheel has no Java for {platform.system()} on {platform.machine()}{lacks}, "
            "so install Java 25 or later and run 'java -jar gofka.jar' with the jar of a release."
        )
    if sys.platform == "win32":
        return _through_cmd([str(scripts / "gofka.cmd"), *arguments])
    return Call(["/bin/sh", str(scripts / "gofka"), *arguments], dict(os.environ))


def _through_cmd(words: Sequence[str]) -> Call:
    """Passes the words in variables: cmd.exe would expand a %NAME% in its command line, but not in a value."""
    if any("\n" in word or "\r" in word for word in words):
        raise GofkaError("On Windows, an argument can't contain a line break.")
    variables = {f"_GOFKA_WORD_{index}": _quoted(word) for index, word in enumerate(words)}
    line = " ".join(f"%{name}%" for name in variables)
    return Call(f'"{os.environ["COMSPEC"]}" /d /v:off /s /c "{line}"', {**os.environ, **variables})


def _quoted(word: str) -> str:
    """Doubles quotes, because cmd.exe would take an escaped quote for the end of the quoted text."""
    return '"' + re.sub(r'(\\+)(?="|$)', r"\1\1", word).replace('"', '""') + '"'
