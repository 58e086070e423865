#!/usr/bin/env bash
# bench/volume.sh FOLDER LATENCY_US IOPS MB_PER_S
# Mounts an ext4 of 16 GB on the folder, prints "ready", and removes it when its input ends.
# The file system lies on a model of a cloud volume, in memory. Needs root, gcc, FUSE and a loop device.
set -euo pipefail
folder=$1
work=$(mktemp -d)
trap 'set +e; umount -l "$work/image"; rm -rf "$work"' EXIT

touch "$work/image"
gcc -O2 -Wall -Wextra -Werror -o "$work/volume" "$(dirname "$0")/volume.c"
# With real-time priority, busy cores don't add to the latency.
chrt --fifo 5 "$work/volume" "$work/image" 16384 "${@:2}" &
model=$!
until grep -q "$work/image" /proc/self/mounts; do
  kill -0 $model
  sleep 0.1
done

device=$(losetup --find --show --direct-io=on "$work/image")
cache=/sys/block/${device#/dev/}/queue/write_cache
trap 'set +e; kill -USR2 $model; umount "$folder"; echo "write back" > "$cache"; losetup -d "$device"; umount -l "$work/image"; rm -rf "$work"' EXIT
echo 'write through' > "$cache"
mkfs.ext4 -q -J size=128 -N 131072 -E nodiscard,lazy_itable_init=0,lazy_journal_init=0 "$device"
mount "$device" "$folder"
rmdir "$folder/lost+found" # Kafka refuses that folder.

kill -USR1 $model
echo ready
cat > /dev/null
