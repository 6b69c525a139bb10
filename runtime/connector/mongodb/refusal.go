package mongodb

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"

	"nervix/generated/failure"
	"nervix/runtime/connector/table"
)

const illegalOperation, duplicateKey = 20, 11000

// reasons has the codes that concern one document.
var reasons = map[int]string{
	2: "a value does not fit its field", 14: "a value has the wrong type", 15: "a value nests too deeply",
	52: "a name begins with $", 53: "the _id is not valid", 54: "a field holds several values", 55: "a reference is not valid",
	56: "a name is empty", 57: "a name holds a dot", 61: "the shard key is missing", 66: "it would change a field that cannot change",
	121: "the validator refuses it", 171: "an index cannot hold two arrays", 10334: "the document would exceed 16 MiB",
	duplicateKey: "a unique index has its key already", 16755: "a geo index cannot read a value", 16766: "a hashed index cannot hold an array",
	17280: "a key is too large for its index", 17419: "the document would exceed 16 MiB", 17420: "the document would exceed 16 MiB",
}

// passing are codes that stand beside a document and can only concern the server: its network, role, locks, rights, room and load.
var passing = []int{
	6, 7, 13, 24, 26, 46, 50, 63, 64, 70, 82, 83, 89, 91, 112, 117, 133, 134, 150, 166, 175, 189, 202, 249, 262, 279, 292, 365, 462,
	8000, 9001, 10107, 11600, 11601, 11602, 12501, 13388, 13435, 13436, 14031, 16500,
}

// objection is the answer about the row at which a command has stopped.
type objection struct {
	code int
	// index names the fields of the unique index that has the key, where the server tells them.
	index string
}

func objectionOf(failed *mongo.WriteError) *objection {
	o := &objection{code: failed.Code}
	if pattern, is := failed.Raw.Lookup("keyPattern").DocumentOK(); is {
		o.index = strings.Join(namesOf(pattern), ", ")
	} else if head, _, _ := strings.Cut(failed.Message, " dup key"); strings.HasSuffix(head, " index: _id_") {
		o.index = "_id"
	}
	return o
}

func namesOf(document bson.Raw) (names []string) {
	elements, _ := document.Elements() // the driver has checked the answer
	for _, element := range elements {
		names = append(names, element.Key())
	}
	return names
}

func (o *objection) Error() string {
	return fmt.Sprintf("the server answers a write with code %d", o.code)
}

// verdict returns the refusal of the row, trouble, or an unexplained answer.
func (o *objection) verdict(collection string) error {
	facts := fmt.Sprint("code ", o.code)
	if o.index != "" {
		facts += ", index on " + o.index
	}
	switch reason, known := reasons[o.code]; {
	case known:
		return table.Refused(collection, reason+" ("+facts+")")
	case slices.Contains(passing, o.code):
		return o
	}
	return &table.Unexplained{Code: facts, Cause: o}
}

// explain takes the server's own text out of an error.
func (c *collection) explain(err error) error {
	if answer, is := errors.AsType[mongo.CommandError](err); is && answer.Code != 0 {
		return fmt.Errorf("the server answers with code %d %s", answer.Code, answer.Name)
	} else if is && mongo.IsTimeout(err) {
		return &failure.Unconfirmed{Waited: c.timeout}
	}
	if answer, is := errors.AsType[mongo.WriteException](err); is && answer.WriteConcernError != nil {
		return fmt.Errorf("the write concern is not met: code %d %s", answer.WriteConcernError.Code, answer.WriteConcernError.Name)
	}
	return err
}
