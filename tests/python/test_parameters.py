#!/usr/bin/env python3
"""The parameters of a rule in Python are keys. A sweep of one equals the rules that the user would have made."""
import dataclasses
import functools
import json
import keyword
import sys
import typing
from pathlib import Path

from common import Case, main, synod
from test_own_code import defined, notes_of
from synod.parameters import key_of
from synod.scenario import arguments, checked

import numpy
import pandas
from sklearn import compose, linear_model, model_selection, pipeline, preprocessing

partial = functools.partial
VALUES = numpy.sort(numpy.random.default_rng(3).normal(20, 1, (4, 5)))
BASE = {"protocol": "raft", "record": ["decisions"],
        "workload": {"kind": "readings", "data": pandas.DataFrame(VALUES, columns=[*"abcde"]), "quorum": "n",
                     "arrivals": {"kind": "regular", "rate": "1 /s"}}}
ATTACKED = {"validators": 5, "protocol": "raft", "aggregator": "mean", "stop": {"items": 8},
            "workload": {"kind": "readings", "quorum": "n"}, "attacks": [{"kind": "targeted", "count": 1, "offset": 4}]}


def quantile(x, k=.5):
    return numpy.quantile(x, k)


def nth(x, *, k):
    return x[k]


def either(x, k=True):
    return x.max() if k else x.min()


def named(x, k="off"):
    return ["off", "none", "3", "auto", "", None, 4, .5, numpy.inf].index(k)


def weighted(x, k=None):
    return numpy.average(x, weights=k)


def applied(x, k=numpy.mean):
    return k(x)


def doubled(function):
    @functools.wraps(function)
    def wrapper(*arguments, **keys):
        return 2 * function(*arguments, **keys)
    return wrapper


class Smooth:
    def __init__(self, k=.5, start=0):
        self.k, self.start, self.mean = k, start, start

    def __call__(self, x):
        self.mean += self.k * (x.mean() - self.mean)
        return self.mean

    def twice(self, x):
        return self(x) + self(x)


class Child(Smooth):
    def __init__(self, k=1., gain=.25):
        super().__init__(gain, start=k)
        self.gain = gain


class Trust:
    """Its first state follows from the parameter."""

    def __init__(self, n, k=.5):
        self.n, self.trust = n, numpy.full(n, k)

    def __call__(self, x):
        self.trust = self.trust + 1 / x
        return self.trust @ x


class Trained:
    def __init__(self, k=1):
        self.k = k
        self.weights = numpy.polyfit(range(6), numpy.arange(6) ** 3, k)

    def __call__(self, x):
        return numpy.polyval(self.weights, x[0])


class Seeded:
    def __init__(self, k=0):
        self.offset = numpy.random.default_rng(k).normal()

    def __call__(self, x):
        return x[0] + self.offset


class Closing:
    def __init__(self, k=1):
        self.k, self.step = k, lambda x: x[0] * self.k + k

    def __call__(self, x):
        return self.step(x)


class Called:
    def __call__(self, x, k=0):
        return x[k]


@dataclasses.dataclass
class Data:
    k: int = 1
    seen: list = dataclasses.field(default_factory=list)

    def __call__(self, x):
        self.seen.append(x[0])
        return sum(self.seen[-self.k:])


@dataclasses.dataclass(frozen=True)
class Frozen:
    k: float = 1
    shift: float = 0

    def __call__(self, x):
        return self.k * x[0] + self.shift


@dataclasses.dataclass(slots=True)
class Slots:
    k: float = 1
    shift: float = 0

    def __call__(self, x):
        return self.k * x[0] + self.shift


class Tuple(typing.NamedTuple):
    k: float = 1
    shift: float = 0

    def __call__(self, x):
        return self.k * x[0] + self.shift


class Derived:
    def __init__(self, k=1, fall=None):
        self.k, self.fall = k, fall or 2 * k

    def __call__(self, x):
        return self.k * x[0] + self.fall


class Automatic:
    def __init__(self, k=1, end="auto"):
        self.k, self.end = k, end if end != "auto" else ["min", "max"][k > 2]

    def __call__(self, x):
        return getattr(x, self.end)()


class Product:
    def __init__(self, k=0, b=1):
        self.product = k * b

    def __call__(self, x):
        return x[0] + self.product


class Percent:
    def __init__(self, k=1, share=10):
        self.k, self.share = k, share / 100

    def __call__(self, x):
        return self.k * x[0] + self.share


class Blend:
    def __init__(self, k=1, other=3):
        self.k, self.other = k / (k + other), other / (k + other)

    def __call__(self, x):
        return self.k * x[0] + self.other * x[1]


class Random:
    def __init__(self, k=1):
        self.k, self.offset = k, numpy.random.normal()

    def __call__(self, x):
        return self.k * x[0] + self.offset


def used(k=.5):
    rule = Smooth(k)
    rule(VALUES[0])
    return rule


def with_keyword(function):
    return lambda **given: partial(function, **given)


# Each case makes the user's rule with its default of `k`, or with one of the values.
EQUAL = {
    "a default": (with_keyword(quantile), [0, .3, 1]),
    "no default": (with_keyword(nth), [1, 3]),
    "a partial": (lambda k=4: partial(nth, k=k), numpy.arange(2)),
    "a lambda": (with_keyword(lambda x, k=1: x[0] * k), [-1e-9, 1 / 3]),
    "booleans": (with_keyword(either), [False, True]),
    "texts and others": (with_keyword(named), ["off", "none", "3", "auto", "", None, 4, .5, numpy.inf]),
    "lists and arrays": (with_keyword(weighted), [None, [1, 2, 3, 4, 5], numpy.arange(5.) ** 2]),
    "functions": (with_keyword(applied), [numpy.median, max, quantile]),
    "a decorator": (with_keyword(doubled(quantile)), [.1, .9]),
    "an object": (partial(Smooth, start=15), [.1, .9]),
    "a method": (lambda **given: Smooth(**given).twice, [.1, .9]),
    "a subclass": (partial(Child, gain=.75), [3, 9]),
    "a first state": (partial(Trust, 5), [.1, .9]),
    "a training": (Trained, [1, 2]),
    "a seed": (Seeded, [1, 2]),
    "a closure": (Closing, [2, 3]),
    "a parameter of the call": (lambda **given: partial(Called(), **given) if given else Called(), [1, 2]),
    "a dataclass": (Data, [1, 3]),
    "a frozen one": (partial(Frozen, shift=2), [.5, 2]),
    "slots": (partial(Slots, shift=2), [.5, 2]),
    "a named tuple": (partial(Tuple, shift=2), [.5, 2]),
    "a given argument": (partial(Derived, fall=7), [2, 3]),
    "a derived argument": (Derived, [2, 3]),
    "a derived text": (Automatic, [2, 3]),
    "normalised weights": (Blend, [1, 2]),
    "a converted default": (Percent, [2, 3])}
# The object does not show what the user gave its constructor.
NOTED = {"`Derived` derives `fall`": partial(Derived, fall=2),
         "`Blend` derives `other` from its other parameters, as if you had given it as 0.5": partial(Blend, other=1),
         "`Product` does not keep its argument `b`": partial(Product, b=5)}
REFUSED = [(used, "trained or changed it later"), (partial(Percent, share=20), "converts an argument"),
           (Random, "draws random numbers"), (partial(Seeded, 4), "lacks the attribute `k`")]


def decisions_of(rule, values):
    result, notes = notes_of(BASE, aggregator=rule, sweep={"aggregator.k": values}, jobs=1)
    return result["decisions"].pivot(index="run", columns="item", values="value").to_numpy(), notes


def in_a_loop(make, values):
    return [list(map(make(k=k), VALUES)) for k in values]


class Sweeps(Case):
    def test_a_sweep_equals_the_fixed_rules(self):
        for name, (make, values) in EQUAL.items():
            with self.subTest(name):
                numpy.testing.assert_allclose(decisions_of(make(), values)[0], in_a_loop(make, values), 1e-6)

    def test_a_sweep_that_differs_has_a_note(self):
        for reason, make in NOTED.items():
            decisions, notes = decisions_of(make(), [2, 3])
            self.assertFalse(numpy.allclose(decisions, in_a_loop(make, [2, 3])))
            self.assertIn(reason, notes)

    def test_an_object_that_its_constructor_does_not_repeat_is_refused(self):
        for make, reason in REFUSED:
            self.assertRaisesRegex(TypeError, reason, decisions_of, make(), [2, 3])

    def test_a_class_of_a_module_with_a_global_object(self):
        module = defined("class Rule:\n def __init__(self, k=1): self.k = k\n"
                         " def __call__(self, x): return helper(x)\n"
                         "def helper(x): return RULE.k * x[0]\nRULE = Rule()", True)
        numpy.testing.assert_allclose(decisions_of(module["RULE"], [2, 3])[0], [2 * VALUES[:, 0], 3 * VALUES[:, 0]])


def noisy(honest, offset=9., direction="down"):
    return honest.mean() + offset * {"down": -1, "UP": 1}[direction] + numpy.random.normal()


def near(x, halflife=1., threshold=1.):
    return .5 ** (abs(x - numpy.median(x)) * threshold / halflife)


class Pay:
    """Its two methods share a state."""

    def __init__(self, power=1.):
        self.power, self.n = power, 0

    def credit(self, reports):
        self.n += 1
        return numpy.ones(len(reports))

    def weights(self, participants):
        return numpy.arange(1, len(participants) + 1) ** self.power + self.n


class Keys(Case):
    def assert_equal_runs(self, swept, fixed, kpi):
        self.assertEqual(list(swept.runs[kpi]), list(fixed.runs[kpi]))
        self.assertEqual(swept.runs[kpi].nunique(), len(swept.runs))

    def test_two_attacks_with_one_function_draw_as_fixed_ones(self):
        def attacks(first, second):
            return [synod.rule(first, nodes=[0]), synod.rule(second, nodes=[1])]

        swept = synod.run(ATTACKED, {"attacks.1.direction": "down"}, attacks=attacks(noisy, noisy), jobs=1,
                          sweep={"attacks.0.direction": ["UP", "down"]})
        fixed = synod.run(ATTACKED, jobs=1, sweep={"attacks": [attacks(partial(noisy, direction=direction), noisy)
                                                               for direction in ("UP", "down")]})
        self.assert_equal_runs(swept, fixed, "mae")

    def test_the_values_do_not_seed_the_generators(self):
        swept = synod.run(ATTACKED, aggregator=noisy, sweep={"aggregator.offset": [5, 9]}, jobs=1)
        fixed = synod.run(ATTACKED, sweep={"aggregator": [partial(noisy, offset=offset) for offset in (5, 9)]}, jobs=1)
        self.assert_equal_runs(swept, fixed, "mae")

    def test_a_reward_rule_keeps_its_shared_state(self):
        def rule(pay):
            return synod.rule(pay.weights, credit=pay.credit)

        swept = synod.run(ATTACKED, rewards=rule(Pay()), sweep={"rewards.power": [0, 2]}, jobs=1)
        fixed = synod.run(ATTACKED, sweep={"rewards": [rule(Pay(0)), rule(Pay(2))]}, jobs=1)
        self.assert_equal_runs(swept, fixed, "reward_gini")

    def test_the_keys_of_synod_keep_their_meaning(self):
        result, notes = notes_of(ATTACKED, scorer=near, sweep={"scorer.threshold": [.001, .5]}, jobs=1)
        self.assertIn("whose key is `scorer.own_threshold`", notes)
        self.assertEqual(list(result.runs.detection_recall), [0, 1])
        result = synod.run(ATTACKED, scorer=near, sweep={"scorer.own_threshold": [.001, 1]}, jobs=1)
        self.assertEqual(list(result.runs.detection_recall), [0, 1])

    def test_labels_show_the_values_that_hold(self):
        rules = [partial(near, halflife=7, threshold=2), synod.rule(partial(near, halflife=7), own_threshold=3)]
        runs = synod.run(ATTACKED, sweep={"scorer": rules, "scorer.halflife": [1]}, jobs=1).runs
        self.assertEqual(list(runs.scorer), ["near(threshold=2)", "near(threshold=3)"])

    def test_only_people_get_a_long_name_shortened(self):
        matrices = [numpy.eye(20), numpy.eye(20) * 2]
        rules = [partial(lambda x, m: x.mean() * m[0, 0], m=matrix) for matrix in matrices]
        result = synod.run(ATTACKED, sweep={"aggregator": rules, "validators": [4, 5]}, replications=2, jobs=1)
        self.assertEqual(list(result.runs.aggregator.unique()), [f"lambda(m={matrix!r})" for matrix in matrices])
        across = synod.call("show", result, across="aggregator", kpi="mae")
        for text in map(str, [result, result.stats("mae", by="aggregator"), result.latex("mae"), across]):
            self.assertIn("[[2.", text.replace("{[}", "["))
            self.assertLess(text.count("0., 0., 0., 0."), 12, text)

    def test_an_unknown_key_gets_the_parameters(self):
        with self.assertRaisesRegex(synod.Error, "parameters of `near` are: halflife, own_threshold"):
            synod.run(ATTACKED, {"scorer.decay": 1}, scorer=near)
        with self.assertRaisesRegex(synod.Error, "sweep whole rules"):
            synod.run(ATTACKED, sweep={"scorer": ["mad", near], "scorer.halflife": [1, 2]})


def with_parameters(names):
    """A class whose objects decide the sum of their arguments, which have these names and the default 1."""
    return defined(f"class Rule:\n def __init__(_, {', '.join(f'{name}=1' for name in names)}):\n"
                   + "".join(f"  _.{name} = {name}\n" for name in names) +
                   " def __call__(_, reports): return sum(vars(_).values())", False)["Rule"]


class Names(Case):
    """The names of a rule's parameters are those of all keys that the program lists."""

    LISTED = {"aggregator": "aggregators", "scorer": "scorers", "attacks": "attacks", "rewards": "rewards"}

    def plugins(self, role):
        return json.loads(synod.call("list", self.LISTED[role], json=True))[self.LISTED[role]]

    def names(self, role):
        names = {one["name"].partition(".")[0] for plugin in self.plugins(role) for one in plugin["parameters"]}
        names |= {"function", "credit", "kind", "type", "columns", "form", "data", "gap", "Threshold", "node"}
        return sorted(name for name in names if name.isidentifier() and not keyword.iskeyword(name))

    def test_the_keys_of_a_built_in_rule_reach_no_other_rule(self):
        """All built-in rules stand in one sweep, with all their keys stated, and the own rule declares none."""
        for role in self.LISTED:
            stated = [{"kind": plugin["name"], **{one["name"]: one.get("default", 1) for one in plugin["parameters"]}}
                      for plugin in self.plugins(role)]
            rule = with_parameters(self.names(role))()
            scenarios = [({"sweep": {role: [*stated, rule]}}, {}), ({"zip": {role: [*stated, rule]}}, {}),
                         ({role: stated[0], "sweep": {role: [rule]}}, {}), ({"sweep": {role: stated}}, {role: rule})]
            for scenario, keys in scenarios:
                self.assertNotRegex(str(arguments(scenario, keys)), r"(real|integer|text|boolean)\(")

    def test_own_rules_run_beside_built_in_ones(self):
        names = self.names("aggregator")
        rule = with_parameters(names)()
        rules = [{"kind": "centered-clipping", "tau": 5}, {"type": "trimmed-mean", "faulty": 1}, rule,
                 synod.rule(rule, name="ours", order="sender", tau=3)]
        result = synod.run(BASE, aggregator=rules[0], sweep={"aggregator": rules}, jobs=1)
        self.assertEqual(list(result["decisions"].groupby("run").value.first())[2:], [len(names), len(names) + 2])
        self.assertEqual(result.runs.aggregator[3], "ours")
        lie = synod.rule(lambda honest, offset=0: honest.mean() + offset, count=1)
        errors = synod.run(ATTACKED, {"workload.noise": 0}, sweep={"attacks.0": [*ATTACKED["attacks"], lie]}).runs.mae
        numpy.testing.assert_allclose(errors, [4 / 5, 0], atol=1e-5)

    def test_each_parameter_has_a_key(self):
        """Only the keys that synod needs for every function get the prefix `own_`."""
        names = self.names("aggregator")
        taken = "before begin binary by_stake columns command context cost data faulty form keep kind kpis log name " \
                "norm order parameters patience s trials type".split()
        keys = {f"aggregator.{'own_' * (name in taken)}{name}": 2 for name in names}
        result = synod.run(BASE, keys, aggregator=with_parameters(names)())
        self.assertEqual(result["decisions"].value[0], 2 * len(names))

    def test_the_other_rules_take_each_name_too(self):
        for role, more in ("scorer", {}), ("attacks", {"count": 1}), ("rewards", {}):
            names = self.names(role)
            rule = synod.rule(with_parameters(names)(), **more, **{key_of(name, role): 2 for name in names
                                                                   if name not in ("function", "credit")})
            words, text = arguments({**ATTACKED, role: [rule] if more else rule}, {})
            answer = checked(words, text)
            self.assertEqual(answer["errors"], [])
            settings = answer["settings"][role][0] if more else answer["settings"][role]
            self.assertEqual(list(settings.values()).count("2"), len(names) - 2)

    def test_an_annotation_may_lack_its_import(self):
        absent = "Absent" if sys.version_info >= (3, 14) else "'Absent'"  # an older Python evaluates it at once
        rule = defined(f"class Rule:\n def __init__(self, k: float = 1, table: {absent} = None):\n"
                       "  self.k, self.table = k, table\n"
                       f" def __call__(self, x: {absent}): return self.k * x[0]", True)["Rule"]()
        numpy.testing.assert_allclose(decisions_of(rule, [2, 3])[0], [2 * VALUES[:, 0], 3 * VALUES[:, 0]])


class Gaps(Case):
    TABLE = pandas.DataFrame({"a": [1.5, 2, None], "b": [None, 4, 8.5], "c": [3.5, None, 9], "d": [9.5, 9, None]})
    SCENARIO = {"protocol": "raft", "record": ["readings"],
                "workload": {"kind": "readings", "data": TABLE, "vector": "all", "quorum": "n", "truth": None}}

    def test_a_rule_gets_nan_if_it_asks_for_the_gaps(self):
        def mean(x):
            return numpy.nanmean(x, axis=0)

        def scaled(x, gaps=1):
            return gaps * mean(x)

        filled = self.TABLE.T.fillna(self.TABLE.median(axis=1)).mean()
        means = self.TABLE.mean(axis=1)
        for rule, expected, advice in [
                (mean, filled, "(function, gaps=True)"), (synod.rule(mean, gaps=True), means, None),
                (synod.rule(mean, gaps=True, order="sender"), means, None),
                (synod.rule(scaled, gaps=2), 2 * filled, "write `synod_gaps`"),
                (synod.rule(scaled, gaps=2, synod_gaps=True), 2 * means, None),
                (synod.rule(scaled, synod_gaps=True), means, None)]:
            result, notes = notes_of(self.SCENARIO, aggregator=rule)
            numpy.testing.assert_allclose(result["readings"].decision, expected, 1e-6)
            self.assert_only_note("cannot handle missing values", notes, advice is not None,
                                  besides=["different scale", "gets the vectors sorted"])
            self.assertIn(advice or "", notes)


TABLE = pandas.DataFrame({"x": numpy.arange(12.), "group": [*"abc"] * 4, "y": numpy.arange(12.) ** 2})


class Learner:
    def __init__(self, k=1.):
        self.k, self.means = k, TABLE.groupby("group").y.mean()
        columns = compose.make_column_transformer((preprocessing.OneHotEncoder(), ["group"]), ("passthrough", ["x"]))
        self.models = [linear_model.Ridge(k).fit(TABLE[["x"]], TABLE.y),
                       pipeline.make_pipeline(columns, linear_model.Ridge(k)).fit(TABLE[["x", "group"]], TABLE.y),
                       model_selection.GridSearchCV(linear_model.Ridge(), {"alpha": [k, 2 * k]}, cv=2)
                       .fit(TABLE[["x"]], TABLE.y)]

    def __call__(self, x):
        row = pandas.DataFrame({"x": x[:1], "group": "a"})
        return sum(model.predict(row[model.feature_names_in_])[0] for model in self.models)


def sloped(x, k=None, other=0):
    return k.coef_[0] * x[0]


class TrainedModels(Case):
    def test_a_constructor_trains_on_a_frame(self):
        numpy.testing.assert_allclose(decisions_of(Learner(), [1, 90])[0], in_a_loop(Learner, [1, 90]), 1e-6)

    def test_a_model_that_was_trained_again_is_refused(self):
        rule = Learner()
        rule.models[1].fit(TABLE[["x", "group"]], TABLE.y + 1e-9)
        self.assertRaisesRegex(TypeError, "trained or changed it later", decisions_of, rule, [1, 90])

    def test_values_that_print_alike_stay_apart(self):
        models = [linear_model.LinearRegression().fit(TABLE[["x"]], slope * TABLE.x) for slope in (2, 3)]
        arrays = [numpy.where(numpy.arange(2000) == 1000, slope, 0) for slope in (2, 3)]
        cases = [(sloped, {"zip": {"aggregator.k": models, "aggregator.other": [0, 1]}}),
                 (lambda x, k=None: k.sum() * x[0], {"sweep": {"aggregator.k": arrays}}),
                 ("mean", {"sweep": {"aggregator": [synod.rule(sloped, k=model) for model in models]}})]
        for rule, keys in cases:
            result = synod.run(BASE, aggregator=rule, **keys, jobs=1)
            numpy.testing.assert_allclose(result["decisions"].query("item == 0").value, VALUES[0, 0] * numpy.r_[2, 3])


def offset_by(x, a=0., b=1):
    return x.mean() + a * b


class Studies(Case):
    EXACT = {"validators": 3, "protocol": "raft", "workload": {"kind": "readings", "noise": 0}, "stop": {"items": 2},
             "aggregator": offset_by}

    def test_a_search_and_a_sample(self):
        result = synod.run(self.EXACT, sweep={"aggregator.a": {"from": 1, "to": 8}}, jobs=1,
                           search={"largest": "aggregator.a", "while": "mae < 2.5"})
        self.assertTrue(2.4 < result.runs.query("mae < 2.5")["aggregator.a"].max() < 2.5)
        runs = synod.run(self.EXACT, sample={"kind": "sobol", "points": 8}, jobs=1,
                         sweep={"aggregator.a": {"from": 1, "to": 2}, "aggregator.b": {"from": 1, "to": 4}}).runs
        numpy.testing.assert_allclose(runs.mae, runs["aggregator.a"] * runs["aggregator.b"], 1e-5)
        self.assertEqual([(runs[key] % 1 == 0).all() for key in ("aggregator.a", "aggregator.b")], [False, True])

    def test_figures_archives_and_reuse(self):
        grid = {"aggregator.a": [.5, 1.5, 4.], "aggregator.b": [1, 2]}
        result = synod.run(self.EXACT, sweep=grid, output="grid.h5", jobs=1)
        for kind, column in ("line", "mean absolute error"), ("heat", "the number"):
            data = result.plot(kind, kpi="mae").data
            numpy.testing.assert_allclose(data[column], [.5, 1.5, 4, 1, 3, 8], 1e-5)
        synod.call("pack", "grid.h5", output="grid.zip")
        synod.call("verify", "grid.zip", allow_external=True, jobs=1)
        more, notes = notes_of(self.EXACT, sweep={**grid, "aggregator.a": [1.5, 2.5]}, reuse=result, jobs=1)
        numpy.testing.assert_allclose(more.runs.mae, [1.5, 3, 2.5, 5], 1e-5)
        self.assertRegex(notes, "^no run of .* is reused")

    def test_a_scenario_file_and_a_nested_sweep(self):
        Path("s.yaml").write_text(json.dumps({**self.EXACT, "aggregator": "mean"}))
        runs = synod.run("s.yaml", {"aggregator.b": 3}, aggregator=offset_by, sweep={"aggregator": {"a": [1, 2]}}).runs
        numpy.testing.assert_allclose(runs.mae, [3, 6], 1e-5)


main()
