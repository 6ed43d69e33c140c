#!/bin/sh
# Puts the door's QR reader among the classes of the pages. It comes from npm, because the build
# could get no WebJar of a reader. A store must build with Maven alone, so without npm the door
# only has no camera.
#
# usage: install.sh BUILD_DIRECTORY
set -eu
here=$(dirname "$0")
work=$1/npm
reader=$1/classes/toystore/qr

if [ -f "$reader/decode.js" ] && cmp -s "$here/package-lock.json" "$work/installed.json"; then
  exit 0
fi
rm -rf "$work" "$reader"
mkdir -p "$work"
cp "$here/package.json" "$here/package-lock.json" "$work"
if ! (cd "$work" && npm ci --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error); then
  echo '[WARNING] npm could not fetch the QR reader, so the page /door will have no camera. Install npm, and build again.' >&2
  exit 0
fi
mkdir -p "$reader"
cp "$work/node_modules/qr/LICENSE-MIT" "$work/node_modules/qr/index.js" "$work/node_modules/qr/decode.js" "$reader"
cp "$here/package-lock.json" "$work/installed.json"
