// Package deduplicator is the operation of a DEDUPLICATOR. Package dedup keeps and saves its keys.
package deduplicator
