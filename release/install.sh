#!/bin/sh
# Installs Jangada for one user. It needs neither root nor Java, and changes nothing outside the prefix.
#
#   sh install.sh [--from DIRECTORY|URL|git+URL[@REF]] [--prefix DIRECTORY] [--without-runtime] [--with-sql]
#
#   --from             where the files of the release are (default: beside this script, or else the project's releases),
#                      or a Git repository from which it builds them with a JDK and Maven
#   --prefix           unpacks into PREFIX/lib/jangada, and links PREFIX/bin/jangada (default: ~/.local)
#   --without-runtime  installs the smaller archive, which needs a JDK 25 or later
#   --with-sql         also installs the native library that SQL needs
#
# Everything is in functions, so that a download that ends early runs nothing.
set -eu

version='@VERSION@'
repository='@REPOSITORY@'

die() {
    printf 'install.sh: %s\n' "$*" >&2
    exit 1
}

parse() {
    from='' prefix=${HOME:+$HOME/.local} runtime=yes sql=''
    while [ $# -gt 0 ]; do
        case $1 in
            --from | --prefix) [ $# -gt 1 ] || die "$1 needs a value"; option=$1 value=$2; shift ;;
            *) option=${1%%=*} value=${1#*=} ;;
        esac
        case $option in
            --from) from=${value%/} ;;
            --prefix) prefix=$value ;;
            --without-runtime) runtime='' ;;
            --with-sql) sql=yes ;;
            -h | --help) echo 'usage: sh install.sh [--from DIRECTORY|URL|git+URL[@REF]] [--prefix DIRECTORY] [--without-runtime] [--with-sql]'; exit ;;
            *) die "unknown option $1: the options are --from, --prefix, --without-runtime and --with-sql" ;;
        esac
        shift
    done
    # A Git URL needs the prefix only if it could also be a directory of files.
    case $from in git+*) ;; git://* | ssh://* | git@* | *.git) from=git+$from ;; esac
    case $version:$from in
        @*:git+*) ;;
        @*) die 'this is the template of the script: pass --from git+URL, or run "mvn -Prelease" and then release/target/files/install.sh' ;;
    esac
    # The shell does not expand the tilde in --prefix=~/x.
    # shellcheck disable=SC2088 # The pattern matches a tilde that the caller's shell has not expanded.
    case $prefix in '~' | '~/'*) prefix=$HOME${prefix#?} ;; '') die 'HOME is not set: pass --prefix DIRECTORY' ;; esac
    # A class path cannot contain a colon.
    case $prefix in *:*) die "Java cannot run from $prefix, which contains a colon: choose another --prefix" ;; esac
    if [ -z "$from" ] && [ -f "$0" ] && [ -f "$(dirname "$0")/SHA256SUMS" ]; then from=$(dirname "$0"); fi
    [ -n "$from" ] || [ -n "$repository" ] || die 'the files of the release are not beside this script: pass --from DIRECTORY or --from URL'
    from=${from:-$repository/releases/download/v$version}
}

# Copies the file $1 of the release into the working directory.
fetch() {
    case $from in
        *://*)
            if command -v curl >/dev/null; then
                curl -fsSL --retry 3 -o "$work/$1" "$from/$1"
            elif command -v wget >/dev/null; then
                wget -q -O "$work/$1" "$from/$1"
            else
                die 'neither curl nor wget is installed: download the release, and pass --from DIRECTORY'
            fi
            ;;
        *) cp "$from/$1" "$work/$1" ;;
    esac || die "cannot get $from/$1: check that address, or pass the right one with --from DIRECTORY, --from URL or --from git+URL"
}

# Builds the release in a clone of the Git URL, and installs it with its own script, which knows its version.
install_from_git() {
    for tool in git mvn; do
        command -v $tool >/dev/null || die "$tool is not on the PATH: a Git URL needs Git, a JDK 25 and Maven 3.10, or later versions"
    done
    url=${from#git+} ref=''
    # As in pip, a branch, tag or commit follows an @ in the path. An @ before the path ends the user's name.
    case $url in *://*) path=${url#*://*/} ;; *) path=${url#*:} ;; esac
    case $path in *@*) ref=${url##*@} url=${url%@*} ;; esac
    git clone -q -- "$url" "$work/clone" || die 'cannot clone the repository: check the URL'
    [ -z "$ref" ] || git -C "$work/clone" checkout -q "$ref" -- || die "the repository has no branch, tag or commit $ref"
    echo 'Building Jangada, which takes a few minutes ...'
    if ! (cd "$work/clone" && mvn -B -q -Prelease -Dchecks.skip=true -Dmaven.javadoc.skip=true) </dev/null >"$work/log" 2>&1; then
        tail -n 40 "$work/log" >&2
        die 'the build failed, so nothing was installed: it needs a JDK 25 and Maven 3.10, or later versions'
    fi
    files=$work/clone/release/target/files
    sh "$files/install.sh" "$@" --from "$files"
}

# Prints the checksum that the release lists for the file $1, or nothing.
listed() {
    while read -r sum name; do
        if [ "${name#[*]}" = "$1" ]; then echo "$sum"; fi
    done <"$work/SHA256SUMS"
}

checksum() {
    if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1
}

# Fetches the archive $1, verifies it, and unpacks it into the directory $2.
unpack() {
    [ -n "$(listed "$1")" ] || die "$from/SHA256SUMS does not list $1: use the install.sh of that release"
    fetch "$1"
    [ "$(checksum "$work/$1")" = "$(listed "$1")" ] ||
        die "the checksum of $from/$1 is wrong, so nothing was installed: download the release again"
    tar -C "$2" -xzf "$work/$1" || die "cannot unpack $1 into $prefix/lib/jangada"
}

# Prints the name of this platform in the names of the archives.
platform() {
    case $(uname -s) in
        Darwin) printf osx ;;
        # The runtime is linked against glibc.
        Linux) if getconf GNU_LIBC_VERSION >/dev/null 2>&1; then printf linux; else printf linux-musl; fi ;;
        *) printf %s "$(uname -s)" ;;
    esac
    case $(uname -m) in
        arm64 | aarch64) echo -aarch_64 ;;
        *) echo "-$(uname -m)" ;;
    esac
}

main() {
    parse "$@"
    command -v bash >/dev/null || die 'the jangada command needs bash: install it first'
    mkdir -p "$prefix/bin" "$prefix/lib/jangada" && [ -w "$prefix/bin" ] && [ -w "$prefix/lib/jangada" ] ||
        die "cannot write to $prefix: choose another --prefix"
    prefix=$(CDPATH='' cd "$prefix" && pwd)
    home=$prefix/lib/jangada/jangada-$version link=$prefix/bin/jangada
    if [ -e "$link" ]; then
        case $(readlink "$link") in
            */lib/jangada/jangada-*/bin/jangada) ;;
            *) die "$link exists, and this script did not create it: remove it, or choose another --prefix" ;;
        esac
    fi

    # The working directory is beside the installation, so that one rename completes it.
    work=$(mktemp -d "$prefix/lib/jangada/.install.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    case $from in git+*) install_from_git "$@"; exit ;; esac
    fetch SHA256SUMS
    archive=jangada-$version-$(platform).tar.gz
    if [ -n "$runtime" ] && [ -z "$(listed "$archive")" ]; then
        echo "This release has no Java runtime for $(platform), so Jangada will need a JDK 25 or later."
        runtime=''
    fi
    [ -n "$runtime" ] || archive=jangada-$version.tar.gz
    unpack "$archive" "$work"
    if [ -n "$sql" ]; then
        archive=jangada-sql-$version-$(platform | cut -d - -f 1).tar.gz
        [ -n "$(listed "$archive")" ] || die "this release has no $archive: build the release on this system, or remove --with-sql"
        unpack "$archive" "$work/jangada-$version"
    fi

    if [ -e "$home" ]; then mv "$home" "$work/replaced"; fi
    mv "$work/jangada-$version" "$home"
    ln -sf "../lib/jangada/jangada-$version/bin/jangada" "$link"

    echo "Installed Jangada $version in $home."
    case :$PATH: in
        *:"$prefix/bin":*) ;;
        *) printf 'Add it to your PATH:\n\n    export PATH="%s"\n\n' "$prefix/bin:\$PATH" ;;
    esac
    echo 'To start a project, run "jangada init maven". There are also templates for gradle, kotlin and python.'
}

main "$@"
