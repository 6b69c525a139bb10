// Package seeds runs a randomised test over many seeds. It is for tests only.
//
// It owns the flags -seed, -first, -for and -failures, the process of each run, and the count of the goals that the
// runs reached. It never knows what a run does.
package seeds
