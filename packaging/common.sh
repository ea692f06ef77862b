# shellcheck shell=sh disable=SC2034 # other scripts use the variables
# What the scripts of `./dev dist` and `./dev arm` share: the cache, Debian's packages, conda-forge's tools, and checks.
# They start in the root of the repository. A processor is named x86_64 or aarch64.

version=$(sed -n "s/^  version: '\(.*\)',/\1/p" meson.build)
# Each version has its own cache, so that it is built with the latest tools and libraries.
cache=${SYNOD_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/synod}/$version
tools=$cache/tools
dist=$PWD/build/dist
old_suite=bookworm  # Debian 12
stable_suite=trixie # Debian 13
latest_suite=sid    # Debian's suite for development, which has the latest releases of the libraries
# Meson downloads the sources of Lua into this folder, unless they are there already.
export MESON_PACKAGE_CACHE_DIR="$PWD/subprojects/packagecache"

say() {
	printf '%s\n' "dev: $*" >&2
}

fail() {
	say "$@"
	exit 3
}

# once FOLDER COMMAND...: runs the command in a new FOLDER, unless it has succeeded there. Its output goes to FOLDER.log.
once() {
	[ ! -e "$1/.done" ] || return 0
	say "making $1"
	rm -rf "$1"
	mkdir -p "$1"
	# A shell ignores `set -e` inside a condition, so the status is taken afterwards.
	set +e
	(
		set -e
		cd "$1"
		shift
		"$@"
	) >"$1.log" 2>&1
	status=$?
	set -e
	if [ "$status" != 0 ]; then
		tail -n 30 "$1.log" >&2
		fail "could not make $1; $1.log has the whole output"
	fi
	touch "$1/.done"
}

# The variable MIRROR, or else the mirror from which this system gets Debian.
mirror() {
	# shellcheck disable=SC2016 # apt expands the field
	printf '%s\n' "${MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)}" | grep . ||
		fail "this system's apt knows no mirror of Debian: run \`apt-get update\`, or name one in the variable MIRROR"
}

# apt_for PROCESSOR ARGUMENT...: apt-get with a state of its own. It needs no root and installs nothing.
apt_for() {
	state=$cache/$1/apt
	architecture=$(echo "$1" | sed 's/x86_64/amd64/; s/aarch64/arm64/')
	shift
	apt-get -qq -y -o Dir::State="$state" -o Dir::State::status="$state/status" -o Dir::Cache="$state" \
		-o Dir::Etc::sourcelist="$state/sources.list" -o Dir::Etc::sourceparts=/dev/null -o APT::Sandbox::User="$(id -un)" \
		-o APT::Architecture="$architecture" -o APT::Architectures="$architecture" -o APT::Install-Recommends=false \
		-o APT::Update::Error-Mode=any "$@"
}

read_package_lists() {
	mkdir -p lists/partial archives/partial
	touch status
	address=$(mirror)
	printf "%s [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $address %s main\n" \
		deb "$old_suite" deb "$stable_suite" deb "$latest_suite" deb-src "$stable_suite" >sources.list
	apt_for "$1" update
}

# from_conda OPTION-OR-PACKAGE...: makes the current folder an environment with these packages.
from_conda() {
	command -v micromamba >/dev/null || fail "this needs the program micromamba, which installs conda-forge's packages"
	prefix=$PWD
	cd ..
	rmdir "$prefix"
	micromamba create --yes --prefix "$prefix" --override-channels --channel conda-forge "$@"
}

# These compilers link against glibc 2.28.
need_conda_tools() {
	once "$tools" from_conda python auditwheel patchelf meson-python python-build wheel pip actionlint \
		gxx_impl_linux-64=16 gxx_impl_linux-aarch64 sysroot_linux-64=2.28 sysroot_linux-aarch64=2.28
}

# The words that start a program for PROCESSOR with glibc 2.28 under qemu, or none on a machine with that processor.
emulator() {
	[ "$1" = "$(uname -m)" ] || echo "qemu-$1 -L $tools/$1-conda-linux-gnu/sysroot"
}

# old_loader PROCESSOR FOLDER: the words that load a program with glibc 2.28 and the libraries in FOLDER, and no others.
old_loader() {
	glibc=$tools/$1-conda-linux-gnu/sysroot/lib64
	echo "$glibc/ld-2.28.so --inhibit-cache --library-path $2:$glibc"
}

# export_commit FOLDER: the files of the last commit. A synod that is built from them prints this commit as its source.
export_commit() {
	git diff --quiet HEAD || say "this builds the last commit, without the changes since"
	! grep -qsx "$(git rev-parse HEAD)" "$1/cli/commit.txt" || return 0
	rm -rf "$1"
	mkdir -p "$1"
	git archive HEAD | tar -x -C "$1"
}

meson_list() {
	echo "$1" | sed "s/[^ ][^ ]*/'&',/g; s/.*/[&]/"
}

# cross_file PROCESSOR TOOL-PREFIX ROOT COMPILER-AND-FLAGS EMULATOR: tells Meson to take the libraries in ROOT.
cross_file() {
	cat <<-END
		[binaries]
		c = $(meson_list "$(command -v ccache || true) $4")
		ar = '$2ar'
		nm = '$2nm'
		objcopy = '$2objcopy'
		strip = '$2strip'
		pkgconfig = 'pkg-config'
		${5:+exe_wrapper = $(meson_list "$5")}
		[properties]
		sys_root = '$3'
		pkg_config_libdir = '$3/usr/lib/$1-linux-gnu/pkgconfig'
		[host_machine]
		system = 'linux'
		cpu_family = '$1'
		cpu = '$1'
		endian = 'little'
	END
}

# check TEXT COMMAND...: counts the command as passed or failed, and shows its output only if it fails.
n_passed=0
n_failed=0
check() {
	text=$1
	shift
	if said=$("$@" 2>&1); then
		n_passed=$((n_passed + 1))
		echo "ok      $text"
	else
		n_failed=$((n_failed + 1))
		printf 'FAILED  %s\n%s\n' "$text" "$said"
	fi
}

counts() {
	echo "$n_passed passed, $n_failed failed"
	[ "$n_failed" = 0 ]
}

# says TEXT COMMAND...: does the command print this text, whatever its status?
says() {
	wanted=$1
	shift
	printed=$("$@" 2>&1) || true
	echo "$printed"
	echo "$printed" | grep -qF -- "$wanted"
}
