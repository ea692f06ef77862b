#!/bin/sh
# Uses the packages of `./dev dist` as an ordinary user, in a minimal Debian 12 and 13. `./dev dist-test` calls it as root.
#
# The four systems stay in the cache: of each release one without Python, and one with Python and pandas.
# shellcheck disable=SC2016,SC2317 # the inner shells expand the commands, and `once` and `check` call the functions
set -eu
. packaging/common.sh

processor=$(uname -m)
wheel=synod-$version-py3-none-manylinux_2_28_$processor.whl
name=synod-$version-linux-$processor

make_system() {
	debootstrap --variant=minbase "$1" . ${MIRROR:+"$MIRROR"}
}

add_python() {
	cp -a "$1/." .
	rm .done
	chroot . apt-get update
	chroot . apt-get install -y --no-install-recommends python3-pip python3-pandas python3-cloudpickle
}

# as_user ROOT COMMANDS: in a private mount namespace, whose mounts end with the commands.
as_user() {
	unshare --mount --propagation private sh -c 'mount -t proc proc "$1/proc" && exec chroot --userspec=1000:1000 "$1" \
		env -i --chdir=/home/user HOME=/home/user LANG=C.UTF-8 PATH="/home/user/.local/bin:/home/user/any folder/bin:/usr/bin:/bin" \
		sh -euc "$2"' sh "$@"
}

new_home() {
	rm -rf "$1/home/user"
	mkdir "$1/home/user"
	cp "$dist/$wheel" "$dist/$name.tar.gz" "$given"/* "$1/home/user"
	chown -R 1000:1000 "$1/home/user"
}

# The system has no checkout, so the copy comes from the package. It has no compiler either, so this machine's reads its headers.
use_copy() {
	prefix=$(as_user "$1" 'synod new copy --kind protocol --like raft >&2; dirname "$(command -v synod)"')/.. &&
		flags=$(PKG_CONFIG_PATH=$1$prefix/share/pkgconfig pkg-config --cflags synod) &&
		(cd "$1/home/user" && eval "cc -Werror -shared -fPIC $flags copy/*.c -o copy.so") &&
		as_user "$1" 'synod run copy.yaml --module copy.so'
}

# The ordinary build has this system's HDF5, which is older than that of the packages.
verify_outside() {
	as_user "$1" 'synod run ordinary.h5 -q -o packaged.h5' && build/synod verify "$1/home/user/packaged.h5"
}

verify_with_old_glibc() (
	unpacked=$(mktemp -d)
	trap 'rm -rf "$unpacked"' EXIT
	# shellcheck disable=SC2046 # the loader has several words
	tar -xzf "$dist/$name.tar.gz" --strip-components=1 -C "$unpacked" &&
		$(old_loader "$processor" "$unpacked/lib/synod") "$unpacked/bin/synod" verify "$given/ordinary.h5"
)

use_program() {
	check "$1: a scenario runs" as_user "$2" 'synod run sensors -o sensors.h5'
	check "$1: figures in SVG, PNG and PDF" as_user "$2" 'for format in svg png pdf; do
		synod plot sensors.h5 --kind box --kpi mae --format $format -o figures; test -s figures/box*.$format; done'
	check "$1: a report" as_user "$2" 'synod report sensors.h5 -o report.html; grep -q "<svg" report.html'
	check "$1: verify reproduces the ordinary build's linear models and trees" as_user "$2" 'synod verify ordinary.h5'
	check "$1: the ordinary build reproduces them from the package's file" verify_outside "$2"
	check "$1: a forest, and a protocol in Lua" as_user "$2" 'synod run crash --set replications=1 --set stop.items=20 \
		--set "sweep={predictor.kind: [forest]}"; synod run textbook-pbft --set protocol=simplex'
	check "$1: pack and verify" as_user "$2" 'synod pack sensors.h5 --figures figures -o paper.zip; synod verify paper.zip'
	check "$1: the manual, licences and headers" as_user "$2" 'cd "$(dirname "$(command -v synod)")/.."
		ls share/doc/synod/docs/guide/tutorial.md share/doc/synod/licences/gsl.txt include/synod/synod/protocol.h
		ls share/doc/synod/licences/utf8proc.txt share/doc/synod/licences/lua.txt share/doc/synod/protocols/streamlet.c
		! grep /usr/local share/pkgconfig/synod.pc'
	check "$1: a copy of Raft compiles and runs" use_copy "$2"
	check "$1: a link to gnuplot" as_user "$2" 'ln -s "$(dirname "$(command -v synod)")/../lib/synod/gnuplot"; ./gnuplot --version'
}

given=$(mktemp -d)
trap 'rm -rf "$given"' EXIT
# Forests are left out, because they depend on the version of XGBoost, and the packages have another one than Debian 12.
build/synod run crash -q --set replications=1 --set stop.items=100 -o "$given/ordinary.h5" \
	--set 'sweep={predictor.kind: [linear, ridge, trees, gp]}' >/dev/null
sed -n '/^```python/,/^```$/{/^```/!p;/^```$/q}' README.md >"$given/readme.py"
cat >>"$given/readme.py" <<'END'
result.plot(kind="box", kpi="mae").save("python.svg")
END

check "the archive reproduces the ordinary build's result with glibc 2.28" verify_with_old_glibc
for release in bookworm trixie; do
	bare=$cache/$processor/$release
	once "$bare" make_system $release
	once "$bare-python" add_python "$bare"
	new_home "$bare"
	check "$release: the archive unpacks" as_user "$bare" \
		"! command -v python3 gnuplot; tar -xzf $name.tar.gz; mv $name 'any folder'"
	use_program "$release, archive" "$bare"
	new_home "$bare-python"
	check "$release: pip installs the wheel" as_user "$bare-python" \
		"PIP_BREAK_SYSTEM_PACKAGES=1 python3 -m pip install --user --no-index $wheel"
	check "$release: the README's example, with a figure" as_user "$bare-python" 'python3 readme.py; grep -q "<svg" python.svg'
	use_program "$release, wheel" "$bare-python"
done
counts
