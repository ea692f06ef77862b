project('lua', 'c', license: 'MIT', default_options: ['warning_level=0', 'werror=false'])

sources = []
foreach name : '''api auxlib baselib code corolib ctype debug do dump func gc lex mathlib mem object opcodes parser state string
    strlib table tablib tm undump utf8lib vm zio'''.split()
  sources += 'src/l' + name + '.c'
endforeach
archive = static_library('lua', sources, override_options: ['b_lto=false', 'b_sanitize=none'],
  c_args: ['-DLUA_USE_POSIX', '-ffp-contract=off'])
headers = declare_dependency(include_directories: include_directories('src', is_system: true))
