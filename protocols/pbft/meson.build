pbft_sources = files(
  'buffer.c',
  'checkpoint.c',
  'fast.c',
  'forge.c',
  'message_fields.c',
  'new_view_plan.c',
  'normal.c',
  'pbft.c',
  'pbft_kpis.c',
  'proof.c',
  'repair.c',
  'status.c',
  'storage.c',
  'tentative.c',
  'view_change.c',
  'votes.c',
)
protocols_sources += pbft_sources
