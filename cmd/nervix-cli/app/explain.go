package app

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"nervix/generated/failure"
	"nervix/grammar/near"
)

// mostSuggested bounds the codes that are offered for an unknown one.
const mostSuggested = 8

func (a *application) explainCommand() *cobra.Command {
	return &cobra.Command{
		Use: "explain [CODE]", Short: "Explain the code of a failure, or list all codes", Args: cobra.MaximumNArgs(1),
		Long:    "Explain shows what the code in error[CODE] means, with its class and exit code. Without a\ncode it lists all of them. It needs no server.",
		Example: "  nervix-cli explain type_mismatch\n  nervix-cli explain | grep -i transaction",
		ValidArgsFunction: func(_ *cobra.Command, given []string, begun string) (codes []string, _ cobra.ShellCompDirective) {
			for _, d := range failure.All() {
				if len(given) == 0 && strings.HasPrefix(string(d.Code), begun) {
					codes = append(codes, cobra.CompletionWithDesc(string(d.Code), d.Meaning))
				}
			}
			return codes, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, given []string) error {
			all := failure.All()
			slices.SortFunc(all, func(a, b failure.Description) int { return strings.Compare(string(a.Code), string(b.Code)) })
			if len(given) == 0 {
				return a.printer.Codes(all)
			}
			code := bareCode(given[0])
			if i := slices.IndexFunc(all, func(d failure.Description) bool { return string(d.Code) == code }); i >= 0 {
				return a.printer.Explanation(all[i])
			}
			return &failure.UnknownCode{Given: given[0], Advice: nearCodes(code, all)}
		},
	}
}

// bareCode reads a code as people copy or type it: "error[type_mismatch]:" or "Type-Mismatch".
func bareCode(given string) string {
	code := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(given)), "error[")
	return strings.NewReplacer("-", "_", " ", "_").Replace(strings.Trim(code, "[]:"))
}

// nearCodes offers the code that a word misspells, and those that contain it.
func nearCodes(word string, all []failure.Description) string {
	var codes, offered []string
	for _, d := range all {
		codes = append(codes, string(d.Code))
	}
	nearest := near.Nearest(word, codes)
	if nearest != "" {
		offered = append(offered, nearest)
	}
	for _, code := range codes {
		if word != "" && code != nearest && strings.Contains(code, word) && len(offered) < mostSuggested {
			offered = append(offered, code)
		}
	}
	const list = "nervix-cli explain lists all codes"
	if len(offered) == 0 {
		return list
	}
	return "did you mean " + strings.Join(offered, ", ") + "? " + list
}
