package emit

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/format"
	"nervix/runtime/store/content"
)

// encoderOf returns the encoder of an emitter.
func encoderOf(sink revision.Sink, external *revision.Codec, schema *revision.Schema, files content.Files) (codec.Encoder, error) {
	if request, is := sink.(*revision.HTTPSink); is && request.MediaType == "" {
		return noBody{}, nil
	}
	return format.Encoder(external, schema, files)
}

// noBody is the encoder of WITHOUT BODY: every payload is empty.
type noBody struct{}

func (noBody) Encode(_ []arrow.Array, rows int, _ []int32) ([]byte, []int32, []codec.RowError) {
	return nil, make([]int32, rows), nil
}
