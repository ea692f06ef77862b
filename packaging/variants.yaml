# rattler-build reads this file beside recipe.yaml.
c_stdlib: [sysroot]
c_stdlib_version: ["2.28"]
