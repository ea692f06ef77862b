import('python').find_installation().install_sources(
  'synod/__init__.py',
  'synod/aggregation.py',
  'synod/commands.py',
  'synod/estimators.py',
  'synod/figure.py',
  'synod/frames.py',
  'synod/messages.py',
  'synod/models.py',
  'synod/program.py',
  'synod/py.typed',
  'synod/result.py',
  'synod/rules.py',
  'synod/scenario.py',
  'synod/serve.py',
  'synod/serve_estimator.py',
  'synod/serve_rule.py',
  pure: false, # a wheel also contains the program
  subdir: 'synod')
