// Package table stores rows that come and go one by one: those of a join, and the newest row of each key of a table.
//
// Rows keeps them, and finds those of a key in order of time. Table adds the rules for which row of a key counts, for
// deletions and for expiry. Shared has what all rows of one state share: their serials, their branches, and what has
// changed since the last write.
//
// A row is packed into a cell of its size, and not left in the columns of its batch. So a replaced row frees its memory at
// once, and the collector has no pointer to follow. Packing and unpacking go column by column.
//
// The package runs no program, publishes nothing and knows no task.
package table
