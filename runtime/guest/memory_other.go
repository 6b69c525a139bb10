//go:build !unix

package guest

func reserve(size int) ([]byte, error) { return make([]byte, size), nil }

func release([]byte) {}
