// Pack turns built programs into what people install: archives, Debian and RPM packages and OCI images,
// or the files below a prefix. `make package` and `make install` run it.
//
// It owns the list of installed files, which is the same for every form. It compiles nothing, and it needs no
// container engine, dpkg or rpm. Completions and manual pages come from the programs of this machine's platform.
// The same programs, version and time give the same bytes.
//
// It is a module of its own, so that its libraries stay out of the product's.
package main
