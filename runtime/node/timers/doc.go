// Package timers orders things by the instants at which they are due. It reads no clock and wakes nobody.
package timers
