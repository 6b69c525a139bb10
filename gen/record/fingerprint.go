package record

import (
	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

func emitFingerprint(p *pkg) *jen.File {
	file := p.newFile()
	file.Add(emit.Doc("Fingerprint identifies the wire form of this package and of those it imports. Peers with another one are refused."))
	file.Const().Id("Fingerprint").Op("=").Lit(p.fingerprint())
	if !p.stored {
		return file
	}
	if p.exchanged && p.former != "" {
		file.Add(emit.Doc("Released is the Fingerprint of the last release."))
		file.Const().Id("Released").Op("=").Lit(p.former)
	}
	file.Var().Id("releases").Op("=").Index(jen.Op("...")).String().ValuesFunc(func(group *jen.Group) {
		for _, fingerprint := range p.releases {
			group.Line().Lit(fingerprint)
		}
		group.Line()
	})
	file.Add(emit.Doc("Readable tells whether this package reads what was stored under a fingerprint: its own, or that of a release."))
	file.Func().Id("Readable").Params(jen.Id("fingerprint").String()).Bool().Block(
		jen.Return(jen.Id("fingerprint").Op("==").Id("Fingerprint").Op("||").Qual("slices", "Contains").Call(jen.Id("releases").Index(jen.Op(":")), jen.Id("fingerprint"))))
	return file
}
