// Package stopwatch adds up what a task spends its time on: in all, and in about the last second.
//
// The task tells its Watch when it turns to something else, so the clock is read for a wait and never for a row, and not
// at all while the task stays busy. A relay finds the watch of a waiting publisher in its context.
package stopwatch
