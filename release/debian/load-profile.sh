#!/bin/sh
# Loads the worker's AppArmor profile on hosts that can restrict user namespaces. Other hosts get no profile.
# The worker's unit runs this at each start, so that it also takes effect after an upgrade of the operating system.
set -e
[ -e /proc/sys/kernel/apparmor_restrict_unprivileged_userns ] || exit 0
# Ubuntu 22.04 can have a kernel with that setting, but it is off there, and AppArmor 3 rejects the profile.
[ -e /etc/apparmor.d/abi/4.0 ] || exit 0
exec /usr/sbin/apparmor_parser --replace --skip-cache /usr/share/jangada/debian/jangada-worker.apparmor
