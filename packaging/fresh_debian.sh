#!/bin/sh
# Runs the README's two commands in a fresh Debian, in a clone of the last commit. `./dev fresh` calls it as root.
#
#   fresh_debian.sh [FOLDER [COMMAND]]
#
# Without FOLDER, the system is made in /var/tmp and removed at the end. FOLDER is kept, and a later call uses its system
# again with a new clone. COMMAND replaces the two commands. The variable MIRROR replaces debootstrap's default mirror.
# The variable DEBIAN chooses the release, 12 or 13. Its default is 13.
set -eu

fail() {
	printf '%s\n' "dev: $*" >&2
	exit 3
}

release=${DEBIAN:-13}
case $release in
12) suite=bookworm ;;
13) suite=trixie ;;
*) fail "the variable DEBIAN must be 12 or 13, not $release" ;;
esac

# All mounts, also those of debootstrap, are in a private namespace. They end with it, however the script ends.
if [ "${1:-}" != --in-namespace ]; then
	unshare --mount true || fail "cannot make a mount namespace; run this as root, and in a container with CAP_SYS_ADMIN"
	if [ $# = 0 ]; then
		temporary=$(mktemp -d /var/tmp/synod-debian.XXXXXX)
		trap 'rm -rf --one-file-system "$temporary"' EXIT
		trap 'exit 130' HUP INT TERM
		set -- "$temporary"
	fi
	unshare --mount --propagation private sh "$0" --in-namespace "$@"
	exit
fi

root=$(realpath -m "$2")
commands=${3:-./dev demo && ./dev test}
repository=$(realpath "$(dirname "$0")/..")

if [ "$root" = / ]; then
	fail "/ is the running system; name a new folder"
elif [ ! -e "$root" ] || [ -z "$(ls -A "$root")" ]; then
	debootstrap --variant=minbase --include=git "$suite" "$root" ${MIRROR:+"$MIRROR"}
elif ! grep -qsx "VERSION_CODENAME=$suite" "$root/usr/lib/os-release" || [ -d "$root/debootstrap" ]; then
	fail "$root is not empty and has no complete Debian $release; name a new folder, or its release in the variable DEBIAN"
fi

# Debian's installer adds the security updates, but debootstrap does not. Debian 12 has clang 22 only there.
sed -n "s|^deb \(.*\) $suite main\$|deb \1-security $suite-security main|p" "$root/etc/apt/sources.list" \
	>"$root/etc/apt/sources.list.d/security.list"

clone=$(mktemp -d "$root/root/synod.XXXXXX")
git clone --quiet --no-hardlinks "$repository" "$clone"
mount -t proc proc "$root/proc"
mount -t devpts -o newinstance,ptmxmode=666 devpts "$root/dev/pts" # some tests need a terminal
echo "dev: running \`$commands\` in $clone" >&2
chroot "$root" env -i --chdir="${clone#"$root"}" HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 \
	${http_proxy:+"http_proxy=$http_proxy"} sh -c "$commands"
