// Package scenario holds the acceptance tests: scripts that start real server processes, talk to
// them through the real terminal client and over HTTP, and assert what a user sees. They read like
// documentation. testdata/control shows the control plane, testdata/flow the flow of data,
// testdata/disk what happens when the store is in trouble, testdata/jobs whole jobs in the short form,
// testdata/lookups joins and ingestors that ask real servers.
//
// The files cluster*_test.go run several nodes through startCluster and package localcluster. -cluster-kills lengthens
// their crash test. -timed-commands and -timed-failovers turn their measurements on. Elections, timeouts and handoffs
// that need no signal, real disk or broker are shown in tools/test/simulation.
//
// guest_test.go runs WASM processors on three nodes. -guest-kills lengthens its crash test.
//
// cluster_log_test.go runs a window over a producer with a log. -log-kills lengthens it.
//
// backup_test.go and backup_faults_test.go back up and restore. -restored-nodes, -backup-entries, -archive-mib and
// -backup-faults give them their full sizes.
//
// web_test.go runs HTTP emitters and WebSocket endpoints. -web-kills lengthens its crash test.
//
// The files pages*_test.go run the blocks of the README and of the manual; spec/manual/development.md has their rules.
//
// A scenario is a testscript file (*.txtar) with these commands beside the built-in ones. All
// waits are bounded and end with their condition; nothing sleeps. -v shows every step, and a
// failed scenario shows the logs of its servers. -update rewrites expected files of cmp, -binaries
// names a directory of programs to test instead of building them.
//
//	server start NAME [FLAG…]    start a server with a store of its own and wait until it is ready
//	server launch NAME [FLAG…]   the same without waiting, for starts that fail
//	server restart NAME          start it again: same store, ports and flags
//	server stop NAME             end it with SIGTERM; the exit code must be 0
//	server kill NAME             end it with SIGKILL
//	server signal NAME SIGNAL    send TERM or INT without waiting
//	server wait NAME CODE        wait for the end of the process; assert the exit code
//	server log NAME REGEXP       assert what the server wrote (! asserts the absence)
//	cli [-exit N] [-match REGEXP] [@NAME] ARG…
//	                             run nervix-cli; ! accepts any failure, -exit one exit code, and
//	                             -match asserts standard output and error joined
//	http [-host HOST] [-type TYPE] [-header NAME:VALUE]… [-match REGEXP] [-body TEXT] [-ca FILE] STATUS METHOD URL [FILE]
//	                             send a request, the body given or from a file, and assert the
//	                             status (ANY takes all, REFUSED a connection that fails); stdout is the
//	                             answer's body. https URLs ask for the certificate of HOST and trust
//	                             the authorities of FILE alone
//	certificate DIRECTORY HOST…  issue a certificate by an authority of its own: the files tls.crt,
//	                             tls.key and ca.crt
//	subscribe [@NAME] FILE RELAY [ARG…]
//	                             run nervix-cli subscribe in the background with its output in
//	                             FILE, and wait until the server has opened the subscription. It has
//	                             --one-run; one with --one-run=false must end before outputs
//	unsubscribe FILE             interrupt it and wait for its end
//	await [-count N] FILE REGEXP wait until FILE has N lines (default 1) that match
//	outputs [-sorted FILE]… [-distinct FILE]… [-except FILE]… [-mask REGEXP]… [-optional REGEXP]…
//	                             stop every domain, wait for the end of all subscriptions and
//	                             recordings, and print them whole, in order within each branch.
//	                             -sorted is for rows of several paths, -distinct for rows that repeat
//	                             by time, -except for bulk; -mask hides times and ids, -optional drops
//	                             lines that a race may or may not produce
//	guest DIRECTORY              write the modules of tools/test/guest there: guest.wasm, plain.wasm and second.wasm
//	gone FILE                    assert that the file does not exist
//	eventually [!] COMMAND…      repeat any of these commands until it passes
//
// await only waits. A script that receives rows ends with outputs and cmp stdout outputs.want, so that
// a surplus or wrong row fails it. Read what -update writes there before you keep it.
//
// A server NAME exports $NAME_GRPC, $NAME_HTTP, $NAME_HTTPS and $NAME_OBS (upper-case) as host:port and
// $NAME_STORE; the first one is also the address that cli and subscribe use without @NAME.
//
// # On three nodes
//
// With -nodes 3 every server of a script is a cluster, and the expected output stays the same. make scenarios-on-three
// runs all scripts so. -sample runs those that differ from main, or on main from the previous commit, and a tenth of
// the others. -draws repeats the random choices of the run that printed it. Each script draws whether its state has a
// replica; -replicas sets that for all.
//
//   - The verbs of server act on all nodes, and server log reads all logs. The variables name the first node.
//   - A random node takes each client, subscription and request. A line with eventually keeps its node.
//   - Posts to different nodes have no order. So posts go to another node only after an answer 200, a restart, or an
//     await after which the former node holds no record.
//   - /metrics is the sum of all nodes; nodes_metrics_test.go lists the families that do not add up.
//   - All nodes are called node-1 in what cli, await and outputs see.
//
// The condition [cluster] marks what is by its nature about one process. It must never hide a fault of the product.
//
//	[cluster] skip 'REASON'      leave the script out
//	[cluster] stop 'REASON'      leave the rest out
//	[cluster] stay 'REASON'      send all further posts to the first node
//	[!cluster] COMMAND           leave a line out, below a comment "# One process: REASON"
//
// # With partitions
//
// With -partitions 7 only the scripts with a branch run, and each branch without MAX INSTANCES gets so many. outputs must
// stay the same. [!partitions] marks a line about the order between different keys, or about what each partition has for itself.
package scenario
