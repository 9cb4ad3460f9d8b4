#!/bin/sh
# Writes a file system like that of the image's base, from this machine's own: `sh base-image.sh JAVA_HOME FILE.tar`.
# What every Debian has, with what that needs, libgcc (for TLS between nodes) and a Java; nothing else, such as curl.
set -eu

essential=$(dpkg-query -W -f='${Essential} ${Package}\n' | sed -n 's/^yes //p')
needed=$(dpkg-query -W -f='${Pre-Depends},${Depends}\n' $essential | tr ',|' '\n\n' | sed 's/(.*//; s/:any//; s/ //g' | sort -u)
# Some names are of no package here: another one provides them.
packages=$(dpkg-query -W -f='${binary:Package}\n' $essential $needed libgcc-s1 2>/dev/null | sort -u || true)

# /bin, /lib and others are links into /usr, whatever the packages' lists say.
{
  printf '%s\n' /bin /sbin /lib /lib64 /etc/passwd /etc/group /tmp
  dpkg-query -L $packages | grep -v '^/usr/share/' | sed -E 's,^/(bin|sbin|lib|lib64)/,/usr/\1/,'
} | sort -u | while read -r file; do
  if [ "$file" != /. ] && { [ -e "$file" ] || [ -L "$file" ]; }; then
    printf '%s\n' "${file#/}"
  fi
done | tar --no-recursion -C / -cf "$2" -T -
tar -C "$1" --exclude=./lib/src.zip --exclude=./lib/ct.sym --exclude=./jmods --transform='s,^\.,opt/java,' -rf "$2" .
