"""The law of `stats` for values of any size, such as those of diverged runs."""
import json
import math
import random
import re
from pathlib import Path
from typing import Any, Iterator

from sweeps import Program

FORMS = (["--words"], ["--latex"], ["--full"], ["--bootstrap"], ["--bootstrap", "--words"], ["--fit", "line"],
         ["--fit", "power", "--words"], ["--against", "1", "--words"], [])


def p_values(tree: Any, path: str = "") -> Iterator[tuple[str, float]]:
    for key, value in tree.items() if isinstance(tree, dict) else enumerate(tree) if isinstance(tree, list) else ():
        if re.fullmatch(r"p|p_\w+|\w+_p", str(key)) and isinstance(value, (int, float)):
            yield f"{path} {tree.get('test', '')} {key}", value
        yield from p_values(value, f"{path}/{key}")


def law_of_diverged(rng: random.Random, folder: Path) -> tuple[list[str], int]:
    """No text for people says `nan`, and another unit gives the same p-values or none. Returns their number too."""
    synod, n_groups, n_runs = Program(folder / "a", False), rng.choice([2, 3, 4]), rng.choice([2, 5, 9])
    rows = [(group + 1, part, run, rng.gauss(9 + group, 1))
            for group in range(n_groups) for part in "xy" for run in range(n_runs)]
    command = ["stats", "t.csv", "--kpi", "loss", "--by", "size", "--by", "part", *rng.choice([[], ["--pair", "run"]])]

    def write(values: list[float]) -> None:
        lines = [f"{group},{part},{run},{value!r}\n" for (group, part, run, _), value in zip(rows, values)]
        (synod.folder / "t.csv").write_text("size,part,run,loss\n" + "".join(lines))

    found = []
    for unit in (1, 2. ** rng.randint(-1000, 1000)):
        write([row[3] * unit for row in rows])
        found.append(dict(p_values(json.loads(synod(*command, "--json")))))
    shared = found[0].keys() & found[1].keys()
    failures = [f"{key} is {found[0][key]}, but {found[1][key]} in the unit {unit}" for key in sorted(shared)
                if not math.isclose(found[0][key], found[1][key], rel_tol=1e-6, abs_tol=1e-15)]
    failures += re.findall(".*same mean.*", synod(*command, "--fit", "line", "--words"))
    extremes, share = rng.sample([0, 1e30, 1e200, 1.7e308, -1.7e308, math.inf, -math.inf, math.nan], 2), rng.random()
    write([rng.choice(extremes) if rng.random() < share ** 2 else row[3] for row in rows])
    for form in rng.sample(FORMS, 3):
        text = synod(*command, *form, may_refuse=True)
        failures += [f"{form} with {extremes}: {line}" for line in re.findall(r".*\bnan\b.*", text)[:1]]
    return failures, len(shared)
