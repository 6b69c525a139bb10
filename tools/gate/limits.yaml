# `make gates` fails above these limits. A further module takes a reason in the commit.
modules of nervix-server: 128
modules of nervix-cli: 118
# The sizes are those of `make build` on linux/amd64 at the latest release, plus a tenth. They change only at a release.
kilobytes of nervix-server: 141000
kilobytes of nervix-cli: 121000
