package connector

// growthAfter is how many requests must succeed before a Chunk doubles. A destination whose limit lasts then costs one
// failed request in so many.
const growthAfter = 16

// Chunk is the number of records that a sink sends in one request. Batches are largest just after an outage, and a
// destination seldom says that one is too much for it: it may only run into a timeout. So the size halves after a
// failure, and grows again after successes. The zero value sets no bound.
type Chunk struct {
	most, successes int
}

// Of returns how many of the waiting records the sink should put into its next request.
func (c *Chunk) Of(waiting int) int {
	if c.most == 0 {
		return waiting
	}
	return min(waiting, c.most)
}

// Failed sets the size to half the records of a request. A sink calls it when the request must be repeated.
func (c *Chunk) Failed(records int) {
	if c.successes = 0; records > 1 {
		c.most = records / 2
	}
}

// Succeeded counts a request that the destination has accepted. Only requests of the full size let the size grow.
func (c *Chunk) Succeeded(records int) {
	if c.most == 0 || records < c.most {
		return
	}
	if c.successes++; c.successes == growthAfter {
		c.most, c.successes = 2*c.most, 0
	}
}
