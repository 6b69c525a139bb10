"""The tests of tools/pack run this file, and name their wheel in WHEEL."""

import os
import re
import subprocess
import sys
from pathlib import Path


def test_the_example_of_the_readme_runs_from_the_wheel(server, tmp_path):
    readme = (Path(__file__).parent.parent / "README.md").read_text(encoding="utf-8")
    blocks = dict(re.findall(r"```(\w+)\n(.*?)```", readme, re.DOTALL))

    def python(*arguments):
        environment = os.environ | {"NERVIX_ADDRESS": server.address, "PYTHONPATH": ""}
        done = subprocess.run([sys.executable, *arguments], cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, done.stderr
        return done.stdout

    python("-m", "pip", "install", "--no-index", "--no-deps", "--no-compile", "--target", ".", os.environ["WHEEL"])
    assert (tmp_path / "nervix" / "py.typed").exists()
    # The tests have pandas, and a user may not.
    (tmp_path / "pandas.py").write_text("raise ImportError")
    (tmp_path / "example.py").write_text(blocks["python"])
    assert python("example.py") == blocks["output"]
