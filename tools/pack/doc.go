// Pack turns built programs into what people install: archives, Debian and RPM packages and OCI images,
// or the files below a prefix. `make package`, `make libraries` and `make install` run it.
//
// It owns the list of installed files, which is the same for every form. It compiles nothing, and it needs no
// container engine, dpkg or rpm. Completions and manual pages come from the programs of this machine's platform.
// The same programs, version and time give the same bytes.
//
// It is a module of its own, so that its libraries stay out of the product's.
//
// The Makefile takes these variables. VERSION is 1.2.3 at the tag v1.2.3; otherwise it is the last tag or 0.0.0, then +TIME.gHASH,
// and .dirty with uncommitted changes. SOURCE_DATE_EPOCH is the time of every file, by default that of the commit. MAINTAINER
// goes into the packages, PLATFORMS selects them, and DESTDIR stands before every path of `make install`.
package main
