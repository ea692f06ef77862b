#!/usr/bin/env python3
"""Estimators of scikit-learn get the user's own rows, and predict what they predict outside synod."""
import os
import warnings
from pathlib import Path

os.environ["OMP_NUM_THREADS"] = os.environ["OPENBLAS_NUM_THREADS"] = "1"  # a fork has no threads

from common import Case, main, readings, synod  # noqa: E402
from forked_server import forked_server  # noqa: E402

import numpy  # noqa: E402
import pandas  # noqa: E402
from sklearn import compose, datasets, dummy, ensemble, impute, linear_model, model_selection  # noqa: E402
from sklearn import neighbors, preprocessing, svm, tree  # noqa: E402
from sklearn.base import BaseEstimator, clone  # noqa: E402
from sklearn.feature_extraction.text import TfidfVectorizer  # noqa: E402
from sklearn.linear_model import LogisticRegression, Ridge  # noqa: E402
from sklearn.pipeline import make_pipeline  # noqa: E402
from synod.fits import Fits  # noqa: E402

columns = compose.make_column_transformer


def houses(n=160):
    random = numpy.random.default_rng(5)
    city, area, rooms = random.choice(["Ulm", "NA", "01"], n), random.normal(80, 20, n), random.integers(1, 6, n)
    price = 3 * area + 20 * rooms + 50 * (city == "Ulm") + random.normal(0, 5, n)
    return pandas.DataFrame({
        "city": pandas.Series(city, dtype=object).mask(random.random(n) < .1), "area": area, "rooms": rooms,
        "age": pandas.Series(random.uniform(0, 50, n)).mask(random.random(n) < .2),
        "state": pandas.Categorical(random.choice(["old", "new"], n), ["old", "new", "ruin"]),
        "garden": random.random(n) < .5,
        "advert": [f"flat {i}, {'large' if size > 80 else 'cosy'}" for i, size in enumerate(area)],
        "price": price, "grade": numpy.where(price > 330, "dear", numpy.where(price > 280, "fair", "cheap")),
        "code": numpy.where(price > 320, 7, -3)})


HOUSES = houses()
NUMBERS = ["area", "rooms", "age"]


def mixed():
    names = make_pipeline(impute.SimpleImputer(strategy="most_frequent"), preprocessing.OneHotEncoder())
    return columns((make_pipeline(impute.SimpleImputer(), preprocessing.StandardScaler()), NUMBERS), (names, ["city"]))


def twelve():
    by_type = columns((preprocessing.OrdinalEncoder(), compose.make_column_selector(dtype_include="category")),
                      ("passthrough", compose.make_column_selector(dtype_include=["int64", "bool"])))
    return [
        ("price", make_pipeline(mixed(), Ridge())),
        ("price", make_pipeline(columns(("passthrough", [1, 2])), linear_model.Lasso(.1))),
        ("price", make_pipeline(by_type, tree.DecisionTreeRegressor(random_state=0))),
        ("price", make_pipeline(columns((impute.KNNImputer(), NUMBERS)), neighbors.KNeighborsRegressor())),
        ("price", make_pipeline(columns(("passthrough", NUMBERS)), ensemble.HistGradientBoostingRegressor(max_iter=5))),
        ("price", compose.TransformedTargetRegressor(make_pipeline(mixed(), svm.SVR()), func=numpy.log,
                                                     inverse_func=numpy.exp)),
        ("price", model_selection.GridSearchCV(make_pipeline(mixed(), Ridge()), {"ridge__alpha": [.1, 100]}, cv=2)),
        ("grade", make_pipeline(mixed(), LogisticRegression(class_weight={"dear": 9, "fair": 1, "cheap": .1}))),
        ("code", make_pipeline(mixed(), svm.SVC(class_weight={7: .2, -3: 5}))),
        ("grade", make_pipeline(columns((TfidfVectorizer(), "advert")), linear_model.RidgeClassifier())),
        ("garden", make_pipeline(mixed(), ensemble.RandomForestClassifier(5, random_state=1))),
        ("state", make_pipeline(columns((preprocessing.KBinsDiscretizer(3, strategy="uniform"), ["area"]),
                                        (preprocessing.OneHotEncoder(), ["city", "garden"])), LogisticRegression())),
    ]


def decisions(scenario, **keys):
    return synod.run(scenario, record=["decisions"], **keys)["decisions"].sort_values("item")["value"].to_numpy()


class Counting(BaseEstimator):
    """Predicts the first column, and writes down the number of rows of each call."""

    def __init__(self, path, fails_above=numpy.inf):
        self.path, self.fails_above = path, fails_above

    def fit(self, x, y):
        return self

    def predict(self, x):
        with open(self.path, "a") as file:
            print(len(x), file=file)
        if (numpy.asarray(x)[:, 0] > self.fails_above).any():
            raise ValueError("too large")
        return numpy.asarray(x)[:, 0]


class Estimators(Case):
    def test_twelve_estimators_predict_as_outside(self):
        for target, estimator in twelve():
            with self.subTest(estimator), warnings.catch_warnings():
                warnings.filterwarnings("error", ".*matrix", synod.Note)
                x, y = HOUSES.drop(columns=target), HOUSES[target]
                wanted = clone(estimator).fit(x[:80], y[:80]).predict(x[80:])
                if target != "price":
                    wanted = numpy.searchsorted(sorted(y.unique()), wanted)
                    self.assertGreater(len(set(wanted)), 1)
                numpy.testing.assert_allclose(decisions(readings(HOUSES, estimator, target=target)), wanted, rtol=1e-12)

    def test_a_bare_estimator_gets_the_matrix(self):
        frame = HOUSES[["city", "area", "age", "price"]]
        with self.assertWarnsRegex(synod.Note, "Ridge.. gets a matrix.*could not convert"):
            got = decisions(readings(frame, Ridge(), target="price"))
        x, y = pandas.get_dummies(frame.dropna().drop(columns="price")), frame.dropna()["price"]
        n = len(x) - len(got)
        numpy.testing.assert_allclose(got, Ridge().fit(x[:n], y[:n]).predict(x[n:]))

    def test_an_estimator_for_arrays_gets_one(self):
        class First(BaseEstimator):
            def fit(self, x, y):
                return self

            def predict(self, x):
                return x[:, 0]
        with self.assertWarnsRegex(synod.Note, "gets a matrix"):
            got = decisions(readings(HOUSES[["area", "price"]], First(), target="price"))
        self.assertEqual(list(got), list(HOUSES["area"][80:]))

    def test_an_error_without_a_text_leads_to_the_matrix(self):
        class Strict(Ridge):
            def fit(self, x, y):
                if hasattr(x, "columns"):
                    raise NotImplementedError
                return super().fit(x, y)
        with self.assertWarnsRegex(synod.Note, "gets a matrix.* with NotImplementedError$"):
            frame = HOUSES[["area", "price"]].assign(ratio=numpy.inf)
            self.assertEqual(len(decisions(readings(frame, Strict(), target="price", features=["area"]))), 80)

    def test_a_file_has_its_own_columns_too(self):
        HOUSES[["state", "area"]].eval("y = 10 * area").to_csv("t.csv", index=False)
        model = make_pipeline(columns(("passthrough", [1])), Ridge(alpha=1e-9))
        self.assertLess(synod.run(readings("t.csv", model, target="y")).runs["mae"][0], 1e-6)

    def test_a_scenario_in_yaml_may_name_the_table(self):
        os.mkdir("study")
        frame = HOUSES[["state", "area", "age"]].eval("y = 10 * area").rename(columns={"area": "area, net"})
        frame.to_csv("study/my table.csv", index=False)
        Path("study/s.yaml").write_text("validators: 1\nprotocol: none\nworkload:\n  kind: readings\n  target: y\n"
                                        "  data: my table.csv\n  features: [state, 'area, net', age]\n")
        model = make_pipeline(columns(("passthrough", ["area, net"])), Ridge(alpha=1e-9))
        for keys in {}, {"workload.data": frame}:
            runs = synod.run("study/s.yaml", keys, predictor=model).runs
            self.assertLess(runs["mae"][0], 1e-6)
            self.assertEqual(runs["decided"][0], 80)
        earlier = synod.run("study/s.yaml", {"workload.data": frame})
        self.assertLess(synod.run(earlier, predictor=model).runs["mae"][0], 1e-6)
        with self.assertWarnsRegex(synod.Note, "Ridge.. gets a matrix.*could not convert"):
            synod.run("study/s.yaml", predictor=Ridge())
        frame.to_csv("study/my table.csv", index=False, sep=";")
        with self.assertWarnsRegex(synod.Note, "gets a matrix.*as a DataFrame"):
            synod.run("study/s.yaml", predictor=Ridge())

    def test_a_classifier_implies_classes(self):
        iris = readings(datasets.load_iris(as_frame=True).frame, target="target", shuffle=True)
        runs = synod.run(iris, sweep={"predictor": [LogisticRegression(max_iter=500), "logistic"]}).runs
        self.assertGreater(runs["accuracy"].min(), .85)

    def test_changes_of_features_and_labels_reach_the_model(self):
        scenario = readings(HOUSES.drop(columns=["grade", "code"]), make_pipeline(mixed(), Ridge()), target="price")
        scenario["stop"] = {"items": 4}
        clean = decisions(scenario)
        attacks = [{"kind": "gradient", "epsilon": 1}, {"kind": "pgd", "norm": "l2", "iterations": 2},
                   {"kind": "poisoning"}, {"kind": "label-flip"},
                   {"kind": "backdoor", "feature": "age", "trigger": 99, "trigger_rate": 1}]
        changes = [{"attacks": [{**attack, "count": 1}]} for attack in attacks]
        changes += [{"workload.noise": .5}, {"predictor.drift": {"kind": "jump", "size": 9, "from": "1 ns"}}]
        for change in changes:
            with self.subTest(change):
                self.assertTrue((abs(decisions(scenario, set=change) - clean) > 1e-3).all())

    def test_known_rows_are_predicted_together(self):
        frame, log = pandas.DataFrame({"x": numpy.arange(2000) + .5, "y": .25}), Path("log").absolute()
        for keys in {}, {"workload.noise": .1, "workload.shuffle": True}:
            together = decisions(readings(frame, Counting(log), target="y"), set=keys)
            self.assertLessEqual(len(log.read_text().split()), 3)
            single = decisions(readings(frame, synod.predictor(Counting(log), batch=False), target="y"),
                               set={**keys, "stop.items": 20})
            self.assertEqual(list(together[:20]), list(single))
            log.unlink()
        failing = readings(frame, Counting(log, 1005), target="y")
        self.assertEqual(len(decisions(failing, stop={"items": 5})), 5)
        with self.assertRaisesRegex(synod.Error, '(?s)^[^\n]*too large.*in predict\n +raise ValueError'):
            synod.run(failing, stop={"items": 6})

    def test_names_and_swept_parameters(self):
        scenario = readings(HOUSES[["area", "rooms", "price"]], target="price")
        models = [Ridge(alpha=.1), Ridge(alpha=1e4), synod.predictor(Ridge(alpha=1e4), name="stiff")]
        result = synod.run(scenario, validators=1, sweep={"predictor": models}, record=["models"])
        named = result.runs
        self.assertEqual(list(result["models"]["predictor"]), list(named["predictor"]))
        self.assertEqual(list(named["predictor"]), ["Ridge(alpha=0.1)", "Ridge(alpha=10000.0)", "stiff"])
        swept = synod.run(scenario, validators=1, predictor=make_pipeline(Ridge()), output="r.h5",
                          sweep={"predictor.ridge__alpha": [.1, 10000],
                                 "predictor.ridge__fit_intercept": [True, False]})
        self.assertEqual(list(swept.runs["predictor.ridge__alpha"]), [.1, .1, 1e4, 1e4])
        self.assertEqual(list(swept.runs["mae"][::2]), list(named["mae"][:2]))
        self.assertEqual(swept.runs["mae"].nunique(), 4)

    def test_an_attack_has_the_same_budget_against_built_in_models(self):
        houses = HOUSES[["state", "area", "rooms", "price"]]
        own = make_pipeline(columns((preprocessing.OneHotEncoder(), ["state"]), remainder="passthrough"), Ridge())
        shifts = [synod.run(readings(houses, model, target="price"), validators=2, aggregator="mean",
                            attacks=[{"kind": "gradient", "nodes": [0]}]).runs["shift"][0] for model in ("ridge", own)]
        self.assertGreater(shifts[0], 1)
        self.assertAlmostEqual(*shifts, 6)

    def test_only_the_estimators_of_libraries_keep_their_process(self):
        class Own(Ridge):
            pass

        def scaled(function):
            return make_pipeline(preprocessing.FunctionTransformer(function), Ridge())

        for model in Ridge(), scaled(numpy.log1p), [Ridge(), svm.SVR()], make_pipeline(mixed(), Ridge()):
            self.assertIs(synod.predictor(model).keys["reuse"], True)
        for model in Own(), scaled(lambda x: x), [Ridge(), Own()], Counting("log"):
            self.assertNotIn("reuse", synod.predictor(model).keys)
        self.assertIs(synod.predictor(Ridge(), reuse=False).keys["reuse"], False)
        self.assertEqual(synod.predictor(Own()).keys["patience"], "1000 s")

    def test_a_swept_function_of_the_user_gets_a_process_for_each_run(self):
        from sklearn.neighbors import KNeighborsRegressor
        scenario = {**readings(HOUSES[["area", "price"]], target="price"), "validators": 1, "stop": {"items": 2}}
        for weights, is_kept in ("distance", "true|on"), (lambda distances: 1 / (1 + distances), "false|off"):
            result = synod.run(scenario, predictor=KNeighborsRegressor(2), sweep={"predictor.weights": [weights]})
            self.assertRegex(str(result.scenario).partition("defaults:")[0], f'reuse"?: ({is_kept})')

    def test_a_fit_is_shared_only_if_nothing_differs(self):
        fits, x, y = Fits(), HOUSES[["area", "rooms"]], HOUSES["price"]
        first = fits.fitted(Ridge(), x, y, 1)
        self.assertIs(fits.fitted(Ridge(), HOUSES[["area", "rooms"]], y, 1), first)
        for other in (Ridge(2), x, y, 1), (Ridge(), x + 1, y, 1), (Ridge(), x, y + 1, 1), (Ridge(), x, y, 2):
            self.assertIsNot(fits.fitted(*other), first)
        self.assertIsNot(fits.fitted(Counting("log"), x, y, 1), fits.fitted(Counting("log"), x, y, 1))
        fits.begin_run(9)
        self.assertIsNot(fits.fitted(Ridge(), x, y, 1), first)

    def test_points_that_share_fits_have_their_own_numbers(self):
        scenario = {**readings(HOUSES[["area", "rooms", "grade"]], target="grade"), "validators": 3, "replications": 2,
                    "attacks": [{"kind": "label-flip", "count": 1}], "stop": {"items": 12}}
        sweep = {"attacks.0.count": [0, 1], "predictor.retrain": ["off", "50 ms"]}
        # Its predictions change this model.
        guessing = dummy.DummyClassifier(strategy="uniform", random_state=numpy.random.RandomState(1))
        for model in ensemble.RandomForestClassifier(3), guessing:
            digests = [list(synod.run(scenario, predictor=synod.predictor(model, **keys), sweep=sweep,
                                      jobs=jobs).runs["digest"])
                       for keys, jobs in (({"reuse": False}, 1), ({}, 1), ({}, 2))]
            self.assertEqual(digests[1:], [digests[0]] * 2)

    def test_a_parameter_keeps_the_name_of_a_later_key(self):
        class Constant(BaseEstimator):
            def __init__(self, gradient=0.):
                self.gradient = gradient

            def fit(self, x, y):
                return self

            def predict(self, x):
                return numpy.full(len(x), self.gradient)

        scenario = readings(HOUSES[["area", "rooms", "price"]], target="price")
        result = synod.run(scenario, validators=1, predictor=Constant(), record=["decisions"],
                           sweep={"predictor.gradient": [2.5, 4.5]})
        self.assertEqual(set(result["decisions"]["value"]), {2.5, 4.5})
        self.assertRegex(str(result.scenario), "synod_gradient\"?: (true|on)")


with forked_server():
    main()
