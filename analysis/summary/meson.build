# The table and the notes of a sweep. They explain runs by their settings, so they may also include lab/ and what is below it.
summary_sources = files(
  'bottleneck_notes.c',
  'changed_conclusions.c',
  'comparison_notes.c',
  'deciding_defaults.c',
  'default_notes.c',
  'idle_notes.c',
  'point_names.c',
  'run_notes.c',
  'summary.c',
  'summary_cells.c',
  'summary_columns.c',
  'summary_json.c',
  'summary_notes.c',
  'summary_paper.c',
  'vote_notes.c',
  'summary_studies.c',
)
libsummary = static_library('summary', summary_sources,
  include_directories: [inc_sim, inc_engine, inc_protocols, inc_workloads, inc_attacks, inc_scenarios, inc_results, inc_lab,
    inc_analysis, inc_summary],
  implicit_include_directories: false,
  link_with: libanalysis)
