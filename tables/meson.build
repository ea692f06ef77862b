# The reader of users' tables.
tables_sources = files(
  'cells.c',
  'column_headings.c',
  'columns.c',
  'csv.c',
  'csv_number.c',
  'csv_rows.c',
  'dates.c',
  'groups.c',
  'input.c',
  'network_tables.c',
  'participants.c',
  'source_names.c',
  'spellings.c',
  'take_columns.c',
)
libuser_tables = static_library('user_tables', tables_sources,
  include_directories: [inc_base, inc_tables],
  implicit_include_directories: false,
  link_with: libbase)
