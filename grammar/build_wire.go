package grammar

import (
	"strings"

	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/grammar/quantity"
)

// fieldPlace gives the wire field at a path its place in the payload, if one is written.
func (b *builder) fieldPlace(path string, tree nspl.IFieldPlaceContext, field *model.WireJSONField) {
	switch {
	case tree == nil:
	case tree.PATH() != nil:
		b.markToken(join(path, "path"), tree.QUOTED())
		field.Path = new(b.unquoted(tree.QUOTED().GetSymbol()))
	case tree.REST() != nil:
		field.Rest = b.flag(join(path, "rest"), tree.REST())
	default:
		field.External = b.named(join(path, "external"), tree.Named())
	}
}

// fieldEncoding adds a rule to the codec at a path. name reads the name of its field, which has the path that it gets.
func (b *builder) fieldEncoding(path string, tree nspl.IFieldEncodingContext, codec *model.Codec, name func(path string) string) {
	switch {
	case tree.RFC3339() != nil:
		codec.Encodings = append(codec.Encodings, name(list(path, "encodings", len(codec.Encodings))))
	case tree.DATE() != nil:
		codec.Dates = append(codec.Dates, name(list(path, "dates", len(codec.Dates))))
	case tree.DECIMAL() != nil:
		at := list(path, "decimals", len(codec.Decimals))
		b.mark(join(at, "places"), tree.Unsigned())
		places, err := quantity.Unsigned(b.source(tree.Unsigned()))
		if err != nil {
			b.invalid("number of places", tree.Unsigned(), err)
		}
		codec.Decimals = append(codec.Decimals, model.DecimalEncoding{Field: name(join(at, "field")), Places: places})
	default:
		field := name(join(list(path, "epochs", len(codec.Epochs)), "field"))
		codec.Epochs = append(codec.Epochs, model.EpochEncoding{Field: field, Milliseconds: tree.EPOCH_MS() != nil})
	}
}

// textFormat builds the wire side, which has a path, of a codec of texts.
func (b *builder) textFormat(path string, tree nspl.ITextFormatContext) *model.WireText {
	b.mark(path, tree)
	wire := &model.WireText{WithoutHeader: b.flag(join(path, "without_header"), tree.WITHOUT())}
	wire.Format, _ = model.ParseTextFormat(strings.ToUpper(b.tokenText(tree.GetStart())))
	if separator := tree.QUOTED(); separator != nil {
		b.markToken(join(path, "separator"), separator)
		wire.Separator = new(b.unquoted(separator.GetSymbol()))
	}
	return wire
}

func (b codecs) VisitTextCodec(tree nspl.ICreateCodecContext) model.Model {
	form := tree.TextCodec()
	return b.of(b.build.textFormat("wire", form.TextFormat()), form.SchemaRef(), form.CodecEncode())
}
