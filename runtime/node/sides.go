package node

import "nervix/runtime/node/operator"

// Sides implements operator.Host.
func (h *Host) Sides() operator.Sides { return h.sides }
