#!/bin/bash
# podman-host.sh FOLDER STORE [IMAGES]: the first process of new namespaces for processes, mounts and the network.
# It prepares them for podman, and ends with its standard input. The kernel then ends everything that runs in them.
# Podman keeps containers and volumes in STORE. It also finds the images of the store IMAGES.
set -euo pipefail
folder=$1
ip link set lo up
# A bridge takes the hardware address of a container, and changes it when that container ends.
# Without an announcement, the other containers can't reach the host for up to a minute.
echo 1 > /proc/sys/net/ipv4/conf/all/arp_notify
# Podman's locks and state stay apart from those of the machine, and the machine's sockets are out of reach.
mount -t tmpfs none /run
mount -t tmpfs none /dev/shm
resolver=$(realpath -m /etc/resolv.conf)
[ -e "$resolver" ] || install -D /dev/null "$resolver"

cat > "$folder/storage.conf" << END
[storage]
driver = "overlay"
graphroot = "$2"
runroot = "/run/containers/storage"
[storage.options]
additionalimagestores = [${3:+\"$3\"}]
[storage.options.overlay]
mountopt = "nodev"
END
echo 'unqualified-search-registries = []' > "$folder/registries.conf"
cat > "$folder/containers.conf" << END
[containers]
default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
log_driver = "k8s-file"
http_proxy = false
[network]
network_backend = "netavark"
network_config_dir = "$folder/networks"
[engine]
# crun refuses machines that have both versions of control groups.
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
pull_policy = "never"
compat_api_enforce_docker_hub = false
END
echo ready
cat
exit
