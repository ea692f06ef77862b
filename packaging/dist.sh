#!/bin/sh
# Builds the portable wheel and archive of the last commit, in build/dist/. `./dev dist` calls it.
#
#   dist.sh [PROCESSOR...]
set -eu
. packaging/common.sh

wheel_bytes_max=40000000
# The functions of the C library's libm whose results IEEE 754 prescribes. All others must come from libplain_math.a.
exact='(ceil|fabs|feclearexcept|feholdexcept|feupdateenv|floor|fma|fmax|fmin|fmod|frexp|ilogb|ldexp|l?l?round|l?l?rint|modf|nearbyint|nextafter|remainder|scalbn|sqrt|trunc)[fl]?'

# The wheel as `pip wheel` makes it, but with static libraries and glibc 2.28.
build_wheel() {
	libraries=$here/debian/usr/lib/$processor-linux-gnu
	flags="-isystem $here/debian/usr/include -isystem $here/debian/usr/include/$processor-linux-gnu -B$libraries"
	compiler=$host-gcc
	if [ "$processor" = aarch64 ]; then # conda-forge's GCC for ARM is too old for synod
		compiler="clang-22 --target=$host --sysroot=$tools/$host/sysroot --gcc-toolchain=$tools"
	fi
	cross_file "$processor" "$host-" "$here/debian" "$compiler $flags" "$(emulator "$processor")" >"$work/cross.ini"
	hidden=$(cd "$libraries" && printf %s: *.a)libhdf5.a
	# These functions are linked first, before the linker can find the system's.
	plain=$("$host-nm" "$here/libm/libplain_math.a" | awk '$2 == "T" { printf "-u,%s,", $3 }')
	cat >>"$work/cross.ini" <<-END
		[built-in options]
		c_link_args = ['-s', '-pthread', '-L$libraries', '-Wl,-rpath,$libraries,--exclude-libs,$hidden',
		  '-Wl,$plain$here/libm/libplain_math.a', '-lm', '-ldl']
	END
	_PYTHON_HOST_PLATFORM=linux-$processor python -m build --wheel --no-isolation --skip-dependency-check --outdir "$work" \
		-Cbuild-dir="$work/build" -Csetup-args=--cross-file="$work/cross.ini" -Csetup-args=-Dxgboost=enabled \
		-Csetup-args=-Darchive=enabled "$cache/source"
}

# Fails if the program takes an inexact function from the system. XGBoost has such functions, but not in the parts that
# train trees for squared errors.
check_arithmetic() {
	"$host-nm" -D --defined-only "$tools/$host/sysroot/lib64/libm.so.6" | sed 's/.* //; s/@.*//' >"$work/libm.txt"
	inexact=$("$host-nm" -D --undefined-only "$@" | sed 's/.* //; s/@.*//' | grep -Fxf "$work/libm.txt" | grep -Evx "$exact" || true)
	[ -z "$inexact" ] || fail "add these functions to build_libm in packaging/libraries.sh: $inexact"
	# shellcheck disable=SC2046 # the emulator has several words
	! $(emulator "$processor") "$1" --version | grep -q fused || fail "the package's GSL fuses multiplications"
}

# check_glibc FOLDER FILE...: fails unless glibc 2.28 loads the files with the libraries in the folder. auditwheel cannot tell,
# since it expects the system to provide the C++ library, although the package contains it.
check_glibc() {
	folder=$1
	shift
	for file in "$@"; do
		# shellcheck disable=SC2046 # the emulator has several words
		loaded=$($(emulator "$processor") $(old_loader "$processor" "$folder") --list "$file" 2>&1) || fail "$loaded"
		! echo "$loaded" | grep "not found" || fail "$file does not run with glibc 2.28"
	done
}

package() {
	sh packaging/libraries.sh "$processor"
	rm -rf "$work"
	once "$work" build_wheel
	wheel unpack --dest "$work" "$work"/*.whl >/dev/null
	rm "$work"/*.whl
	tree=$work/synod-$version
	prefix=$tree/synod-$version.data/data
	# There, the program finds its libraries by a relative path, before and after the installation.
	mv "$prefix/../scripts" "$prefix/bin"
	python packaging/bundle.py "$prefix" "$here" "$cache/sources" "$tools"
	check_arithmetic "$prefix/bin/synod"
	check_glibc "$prefix/lib/synod" "$prefix/bin/synod" "$prefix/lib/synod/gnuplot-program" "$prefix"/lib/synod/*.so*

	platform=manylinux_2_28_$processor
	wheel=$dist/synod-$version-py3-none-$platform.whl
	sed -i "s/^Tag: .*/Tag: py3-none-$platform/" "$tree"/*.dist-info/WHEEL
	wheel pack --dest-dir "$dist" "$tree" >/dev/null
	[ "$(wc -c <"$wheel")" -lt $wheel_bytes_max ] || fail "$wheel has more than $wheel_bytes_max bytes"

	name=synod-$version-linux-$processor
	mv "$prefix" "$work/$name"
	echo "The program is bin/synod. Its manual begins at share/doc/synod/README.md." >"$work/$name/README.txt"
	tar -czf "$dist/$name.tar.gz" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner -C "$work" "$name"
	du -h "$wheel" "$dist/$name.tar.gz"
}

[ $# != 0 ] || set -- x86_64 aarch64
for processor in "$@"; do
	[ "$processor" = x86_64 ] || [ "$processor" = aarch64 ] || fail "the processors are x86_64 and aarch64, not $processor"
done
commit=$(git rev-parse HEAD)
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH PATH="$tools/bin:$PATH"
unset CFLAGS CPPFLAGS LDFLAGS CC_LD
export_commit "$cache/source"
mkdir -p "$dist"
rm -f "$dist/commit.txt"
for processor in "$@"; do
	here=$cache/$processor
	work=$here/package
	host=$processor-conda-linux-gnu
	package
done
[ $# = 1 ] || echo "$commit" >"$dist/commit.txt" # tells `./dev arm` that both processors are up to date
# The GPL asks for these.
git archive --prefix="synod-$version/" -o "$dist/synod-$version-source.tar.gz" "$commit"
cp "$cache"/sources/gsl_* "$dist"
