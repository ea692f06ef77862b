# rattler-build reads this file beside recipe.yaml.
c_compiler_version: ["16"]
c_stdlib: [sysroot]
c_stdlib_version: ["2.28"]
