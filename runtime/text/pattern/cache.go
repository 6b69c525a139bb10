package pattern

// Bounds of a Cache.
const (
	maximumCached      = 256
	maximumCachedBytes = 32 << 20
)

// Cache holds compiled patterns by their text, and what is wrong with those that do not compile. One goroutine owns
// it and uses it with one dialect. The zero Cache is ready.
type Cache struct {
	known map[string]cached
	bytes int
}

type cached struct {
	pattern *Pattern
	wrong   error
}

// Of returns the pattern of a text, which it compiles unless it is known. When there is no more room, all patterns
// make way.
func (c *Cache) Of(text []byte, compile func(string) (*Pattern, error)) (*Pattern, error) {
	if known, ok := c.known[string(text)]; ok {
		return known.pattern, known.wrong
	}
	made, err := compile(string(text))
	size := 2 * len(text)
	if made != nil {
		size += made.size
	}
	if c.known == nil || len(c.known) == maximumCached || c.bytes+size > maximumCachedBytes {
		c.known, c.bytes = map[string]cached{}, 0
	}
	if made != nil || len(text) <= MaximumText {
		c.known[string(text)] = cached{made, err}
		c.bytes += size
	}
	return made, err
}
