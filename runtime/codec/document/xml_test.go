package document

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestFaultsOfXMLAreNamed(t *testing.T) {
	const entity = "an & begins neither one of the five entities of XML nor the number of a character"
	for text, want := range map[string]string{
		"<a>&hunter2;</a>":                                     entity,
		"<a href='?x=1&hunter2=2'/>":                           entity,
		"<!DOCTYPE a [<!ENTITY hunter2 'x'>]><a>&hunter2;</a>": entity,
		"<a>hunter2\x1b[0m</a>":                                "a text has a character that XML has not",
		"<a b='hunter2":                                        "the document ends too early",
		"<a><![CDATA[hunter2":                                  "the document ends too early",
		"<a b=hunter2/>":                                       "an attribute has no value in quotes",
		"<a hunter2/>":                                         "an attribute has no value in quotes",
		"<a b='<hunter2'/>":                                    "a < that begins no element must be written &lt;",
		"<a>1 < hunter2</a>":                                   "a < that begins no element must be written &lt;",
		"<a><!-- -- hunter2 --></a>":                           "a comment holds --",
		"<a>hunter2\xe4</a>":                                   "the text is not UTF-8",
		"<a></a hunter2>":                                      "the document is invalid",
	} {
		_, err := Read(revision.DocumentFormatXml, []byte(text))
		require.ErrorContains(t, err, want, text)
		require.NotContains(t, err.Error(), "hunter2")
	}
}
