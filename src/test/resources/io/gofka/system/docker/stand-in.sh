#!/bin/bash
# Makes stand-ins for the images that the files in docker/ name, so that no registry is needed.
#
#   stand-in.sh packages FILE [PACKAGE]   downloads Debian into a tar file
#   stand-in.sh debian TAG FILE           an image of that file
#   stand-in.sh maven TAG BASE [JDK]      BASE with that JDK or its own, and the build's Maven, which takes its artifacts from /m2
#   stand-in.sh seaweedfs TAG BASE        BASE with the program weed
set -euo pipefail
path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# build TAG BASE VARIABLE…: adds the files below $work/root.
build() {
  printf 'FROM %s\nENV %s\nCOPY root /\n' "$2" "${*:3}" > "$work/Dockerfile"
  podman build --quiet --format docker --layers=false --tag "$1" "$work"
}

case $1 in
  packages)
    # Without a mirror of Debian in the machine's configuration, mmdebstrap chooses a mirror.
    # shellcheck disable=SC2016 # apt replaces the variable.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
    mmdebstrap --variant=minbase ${3:+"--include=$3"} --dpkgopt=force-unsafe-io \
      --dpkgopt=path-exclude=/usr/share/{doc,info,locale,man}/* trixie "$2" ${mirror:+"deb $mirror trixie main"}
    ;;
  debian) podman import --quiet --change "ENV PATH=$path" "$3" "$2" ;;
  maven)
    mkdir -p "$work/root/opt"
    if [ $# = 4 ]; then
      cp -a "$4/." "$work/root/opt/java"
      cp --remove-destination "$4/lib/security/cacerts" "$work/root/opt/java/lib/security/"
    else
      ln -s "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)" "$work/root/opt/java"
    fi
    cp -rL "$(MAVEN_OPTS=-Xmx64m ./mvnw -B --version | sed -n 's/^Maven home: //p')" "$work/root/opt/maven"
    echo '<settings><mirrors><mirror><id>m2</id><mirrorOf>*</mirrorOf><url>file:///m2</url></mirror></mirrors></settings>' \
      > "$work/root/opt/maven/conf/settings.xml"
    build "$2" "$3" JAVA_HOME=/opt/java "PATH=/opt/java/bin:/opt/maven/bin:$path" MAVEN_OPTS=-Xmx2g
    ;;
  seaweedfs)
    install -D "$(command -v weed)" "$work/root/usr/bin/weed"
    build "$2" "$3" "PATH=$path"
    ;;
esac
