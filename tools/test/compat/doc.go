// Command compat shows that what a release promised still holds: whoever uses its clients, programs,
// flags, routes, metrics or stores goes on with the product of today.
//
//	make compat                       every release of releases.txt
//	make compat BUILT=1               build only the latest release, and open the stores of all
//	make stores                       build no release, and open the stores of all
//	compat -bin DIR -store ARCHIVE    open a copy of the first release's store, and print what is in it
//
// It builds each release from its commit, in a cache below the folder of the programs, and compares:
//
//   - sessions: session.txtar is run with the released client on the released server, with the released
//     client on the server of today, and with the client of today. Every line of output and every exit
//     code must be the same. So must be what package customer prints, a program that was written against
//     the released packages and is compiled with both products;
//   - flags, metrics and the exported API: nothing may vanish or change its type; more is welcome;
//   - stores: what the release wrote opens whole and goes on (testdata/COMMIT).
//
// make compat then upgrades a running cluster of each release that can run beside this build:
// TestRollingUpgrade of tools/test/scenario.
// TestArchivesOfReleasesAreRestored beside it restores the backups in testdata.
//
// A deliberate difference stands in corrections.txt with its reason. compat judges nothing else: a script
// shows what an ordinary user does, not every corner.
package main
