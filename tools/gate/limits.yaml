# `make gates` fails above these limits, which keep the build and the tests cheap. The sizes are those of `make build`
# on linux/amd64. Raising a limit takes a reason in the commit.
modules of nervix-server: 128
modules of nervix-cli: 118
kilobytes of nervix-server: 129000
kilobytes of nervix-cli: 112000
kilobytes of our object files: 432000
test binaries: 203
test binaries of make test: 142
