# Process 1 of a host of the test bed, started in new network, mount, UTS, IPC and PID namespaces.
# Arguments: host name, the bed's directory, the shared directory, the temporary directory, then the paths of programs.
# shellcheck shell=bash
set -eu
name=$1 bed=$2 shared=$3 temporary=$4
shift 4

# The host sees the files of the real machine through an overlay, and its changes stay in memory.
mount -t tmpfs overlay "$bed/mnt"
cd "$bed/mnt"
mkdir upper work root
mount -t overlay root -o lowerdir=/,upperdir=upper,workdir=work root
cd root

empty() {
    mkdir -p ".$1"
    mount -t tmpfs -o "$2" "$name" ".$1"
}

mount -t proc proc proc
mount --rbind /sys sys
mount --rbind /dev dev
for directory in /tmp /var/tmp /dev/shm "$temporary"; do empty "$directory" mode=1777; done
empty /run mode=755
empty /var/lib/jangada mode=755,size=4g

# Read-only, so that the launcher does not build a class data archive on every host.
for program in "$@"; do
    if [ -d "$program" ]; then mkdir -p ".$program"; else install -D /dev/null ".$program"; fi
    mount --bind -o ro "$program" ".$program"
done

rm -f etc/hosts etc/hostname etc/resolv.conf
cp "$bed/hosts" etc/hosts
echo "$name" >etc/hostname
: >etc/resolv.conf
install -D -m 755 "$bed/jangada" usr/local/bin/jangada
empty "$bed" mode=755
mkdir -p ".$shared"
mount --bind "$shared" ".$shared"

mkdir .real
pivot_root . .real
cd /
umount -l /.real
rmdir /.real

echo "$name" >/proc/sys/kernel/hostname
ip link set dev lo up
nft 'add table inet testbed; add chain inet testbed input { type filter hook input priority 0; }'

# Standard input ends when the process that owns the bed ends, however it ends. The kernel then kills
# every process of this PID namespace and frees the other namespaces.
echo ready
read -r _ || true
