# Shell functions that stand in for what the hosts of the test bed lack. FirstClusterIT puts them before each block of
# docs/tutorials/first-cluster.md. SHARED is the bed's shared directory; its subdirectory "debian" is a copy of release/debian.
# shellcheck shell=bash

apt-get() {
    case $* in
        *jangada_*.deb)
            ln -sf /usr/local/bin/jangada /usr/bin/jangada
            mkdir -p /etc/jangada
            sh "$SHARED/debian/postinst" configure
            ;;
    esac
}

# The test moves the outbox of each host to that host after every block.
scp() {
    local target=${*: -1}
    local host=${target%%:*}
    local outbox=$SHARED/outbox/${host#root@}${target#*:}
    mkdir -p "$outbox"
    cp -p "${@:1:$#-1}" "$outbox"
}

# Gives the bed's shared storage the owner and mode of the exported directory.
exportfs() {
    local exported
    exported=$(awk '/^\// { print $1 }' /etc/exports)
    cp /etc/exports "$SHARED/exports"
    mkdir "$SHARED/nfs"
    chown --reference="$exported" "$SHARED/nfs"
    chmod --reference="$exported" "$SHARED/nfs"
}

mount() {
    local exported mode
    exported=$(awk -v place="$1" '$2 == place && $3 == "nfs" { sub(/.*:/, "", $1); print $1 }' /etc/fstab)
    mode=$(sed -n "s|^$exported.* $(hostname)(\(r[ow]\).*|\1|p" "$SHARED/exports")
    command mount --bind -o "${mode:?the directory is not exported to this host}" "$SHARED/nfs" "$1"
}

systemctl() {
    [ "$1" = enable ] || return 0
    local unit=$SHARED/debian/$3.service
    setting() { sed -n "s/^$1=//p" "$unit"; }
    install -d -o "$(setting User)" -m "$(setting StateDirectoryMode)" "/var/lib/$(setting StateDirectory)"
    # shellcheck disable=SC2046 # the settings are lists of words
    (cd / && setsid -f setpriv --reuid "$(setting User)" --regid "$(setting User)" --init-groups --no-new-privs \
        env -i "PATH=$PATH" $(setting Environment) $(setting ExecStart) </dev/null >>"$SHARED/$(hostname).log" 2>&1)
}
