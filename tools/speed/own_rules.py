"""Rules that do next to nothing. The process that serves them imports this file, which therefore loads only NumPy."""
from typing import Any

import numpy as np


def middle(reports: Any) -> Any:
    return reports[len(reports) // 2]


def middle_with_context(reports: Any, context: Any) -> Any:
    return reports[len(reports) // 2]


def equal_scores(reports: Any) -> Any:
    return np.ones(len(reports))


def first_honest(honest: Any) -> Any:
    return honest[0]
