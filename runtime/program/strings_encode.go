package program

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"unicode/utf8"

	"nervix/generated/failure"
)

func (functions) URLDecode(a []term) (term, error) { return written(a, urlDecode) }
func (functions) SHA256(a []term) (term, error)    { return written(a, sha256Text) }

var notEncoded = &failure.InvalidArgument{Operation: "url_decode", Reason: "a % lacks its two hexadecimal digits, or the bytes are no UTF-8"}

func urlDecode(_ *Machine, operands []*vector) writer {
	x := index(operands[0])
	return func(text []byte, row int) ([]byte, failure.Failure) {
		start := len(text)
		for from := x.at(row); ; from = from[2:] {
			plain, rest, escaped := bytes.Cut(from, []byte("%"))
			if text, from = append(text, plain...), rest; !escaped {
				break
			}
			var err error
			if text, err = hex.AppendDecode(text, from[:min(2, len(from))]); err != nil || len(from) == 0 {
				return text, notEncoded
			}
		}
		if !utf8.Valid(text[start:]) {
			return text, notEncoded
		}
		return text, nil
	}
}

func sha256Text(_ *Machine, operands []*vector) writer {
	x := index(operands[0])
	return func(text []byte, row int) ([]byte, failure.Failure) {
		sum := sha256.Sum256(x.at(row))
		return hex.AppendEncode(text, sum[:]), nil
	}
}

// HMACSHA256 reads its key now. A step that lacks it does not start, so that no row fails for that.
func (f functions) HMACSHA256(a []term) (term, error) {
	name, err := a[0].text()
	if err != nil || f.compiler.library.Secret == nil {
		return term{}, errors.New("no secret can be named here")
	}
	key, err := f.compiler.library.Secret(name)
	if err != nil {
		return term{}, err
	}
	return written(a[1:], func(_ *Machine, operands []*vector) writer {
		x, hash, sum := index(operands[0]), hmac.New(sha256.New, []byte(key)), make([]byte, 0, sha256.Size)
		return func(text []byte, row int) ([]byte, failure.Failure) {
			hash.Reset()
			hash.Write(x.at(row))
			return hex.AppendEncode(text, hash.Sum(sum)), nil
		}
	})
}
