package batch

// Partitions divides a batch by the partitions of its keys, and keeps the order within each. It returns one batch for each
// partition, which is nil without rows. The receiver must not be used afterwards.
func (b *Batch) Partitions(count int) []*Batch {
	parts := make([]*Batch, count)
	if b.Keys.Single() {
		parts[b.Keys.Key(0).Partition(count)] = b
		return parts
	}
	numbers, sizes := make([]int32, len(b.Keys.Table)), make([]int32, count)
	for i, key := range b.Keys.Table {
		numbers[i] = int32(key.Partition(count))
	}
	for _, key := range b.Keys.Row {
		sizes[numbers[key]]++
	}
	rows, selections := make([]int32, b.Rows), make([][]int32, count)
	for number, size := range sizes {
		if int(size) == b.Rows {
			parts[number] = b
			return parts
		}
		selections[number], rows = rows[:0:size], rows[size:]
	}
	for row, key := range b.Keys.Row {
		selections[numbers[key]] = append(selections[numbers[key]], int32(row))
	}
	for number, selected := range selections {
		if len(selected) > 0 {
			parts[number] = b.view(selected)
			parts[number].Acks = b.Acks.Copy(selected)
		}
	}
	return parts
}
