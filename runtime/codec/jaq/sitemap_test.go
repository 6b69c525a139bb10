package jaq

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/codec/codectest"
)

func TestLargeSitemapFitsTheDefaultLimits(t *testing.T) {
	sitemap := []byte(`<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">`)
	for page := range 35_000 {
		sitemap = fmt.Appendf(sitemap, "<url><loc>https://shop.example/items/%d</loc><lastmod>2024-03-09</lastmod></url>", page)
	}
	const program = `{pages: ([.c[].c[0].c[0] | strings] | length)}`
	d, err := NewDecoder(plan(revision.DocumentFormatXml, program, "."), codectest.Schema(codectest.Field("pages", datatype.KindI64, false)))
	require.NoError(t, err)
	require.NoError(t, d.Append(append(sitemap, "</urlset>"...)))
	columns, _ := d.Finish()
	require.Equal(t, "[35000]", columns[0].String())
}
