// Command crossing reports the CPU time of a record that crosses nodes, beside that of the same work in one process.
//
//	make bench-cluster
//	crossing -bin DIR [-records N] [-runs N] [-only REGEXP] [-profiles DIR]
//
// Records of about 190 bytes are posted to the first node. A junction writes one field in capitals, and an emitter posts
// the results to this program. With three nodes the junction is on the second and the emitter on the third, so every
// record crosses twice. Each result is compared with its record, and must arrive exactly once.
//
// In the rows with a window, that sums the records beside the junction, and has a replica on three nodes. One closes
// after 10 rows of a tenant, and the other keeps every record until the tenant's last. An emitter on the window's node posts
// the results. Each tenant must get the right number of them, and they must add up to the sum of its records.
//
// The figure is the CPU time of all servers together, user and system, from the first post to the last result. One node
// and three take turns, and each figure is the median of the runs. It needs the /proc of Linux.
//
// The rows partitions-… give a file with records of 60 bytes to a window for each tenant, and check every result.
// They compare the records a second of one server with 1 and 4 partitions, from the START to the last result. The source has
// its default mode, so the rows are saved. The rows spread-… post the same records to three nodes, and compare the CPU time of those.
//
// With one partition, the reading, the saves and the emitter already run on another core than the window. On two cores,
// partitions can therefore multiply the rate by at most 2 divided by the busy cores of one partition. The goal is for
// partitions-each-row, whose moving median for 100 tenants is most of the work. The other rows have 1,000 tenants.
//
// make bench runs the rows that have a goal. A goal that is missed does not fail the command.
//
// The row latency finds the highest rate of small posts, and then times every record at half of it.
//
// With -profiles each row runs once more on servers that are built with profiler.go.txt. The command then prints where
// three nodes spend more time than one. This needs Go, and a working directory in the repository.
//
// A crossing is cheapest when batches queue, because they then travel as one. Few batches queue after a source that waits
// for acknowledgements, or in a relay of small CAPACITY.
//
// In the rows with a window, about half of what three nodes add is the transport: HTTP/2 copies a body several times and passes
// it from goroutine to goroutine. Kept streams for writes of state and for reports gained nothing. Letting batches gather
// for 5 ms before they cross gained a tenth at most, at the price of that delay.
//
// The manual's times of commands and failovers come from another program:
//
//	go test ./tools/test/scenario -v -parallel 1 -run 'Cluster.*Times' -timed-commands 500 -timed-failovers 6
package main
