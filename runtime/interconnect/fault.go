package interconnect

import (
	"errors"

	"nervix/generated/failure"
	"nervix/generated/message"
)

// Carried returns the failure of another node that a record has brought. errors.Is reads it as it did there.
func Carried(fault message.Fault) failure.Failure { return &carried{fault} }

type carried struct{ fault message.Fault }

func (c *carried) Error() string        { return c.fault.Message }
func (c *carried) Message() string      { return c.fault.Message }
func (c *carried) Code() failure.Code   { return failure.Code(c.fault.Code) }
func (c *carried) Hint() string         { return c.fault.Hint }
func (c *carried) Is(target error) bool { return target == c.Code() || target == c.Class() }

func (c *carried) Class() failure.Class {
	if class, known := failure.ParseClass(c.fault.Class); known {
		return class
	}
	return failure.ClassInternal
}

func (c *carried) Fields() (fields []failure.Field) {
	for _, field := range c.fault.Fields {
		fields = append(fields, failure.Field{Name: field.Name, Value: field.Value})
	}
	return fields
}

func (c *carried) Unwrap() error {
	var causes []error
	for _, cause := range c.fault.Causes {
		causes = append(causes, Carried(cause))
	}
	return errors.Join(causes...)
}
