#!/bin/bash
# Opens a copy of a packed store with a build and prints what is in it and how it goes on.
#
#   store-check.sh BIN CHECKOUT store-8225780.tar.gz | diff store-expected.txt -
#
# BIN has nervix-server and nervix-cli. CHECKOUT is any checkout, as for store.sh; the check itself is the
# one of the checkout that has this script.
set -euo pipefail
bin=$(realpath "$1") archive=$(realpath "$3")
cd "$(dirname "$0")/../../../.."
exec go run ./tools/test/compat -bin "$bin" -store "$archive"
