package history

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestCollectionsKeepAnyText(t *testing.T) {
	word := rapid.StringOfN(rapid.RuneFrom([]rune("a1 ,=@|[]'\"\né")), 0, 4, -1)
	rapid.Check(t, func(t *rapid.T) {
		elements := rapid.SliceOfN(word, 0, 4).Draw(t, "elements")
		var accounts []Account
		var records []Record
		for i, element := range elements {
			accounts = append(accounts, Account{element, word.Draw(t, "balance")})
			records = append(records, Record{word.Draw(t, "key"), element, int64(i - 1), i == 2, i%3 == 0})
		}
		if got, err := ParseElements(Elements(elements...).Value); err != nil || !slices.Equal(got, elements) {
			t.Errorf("got %q, %v; want %q", got, err, elements)
		}
		if got, err := ParseAccounts(Accounts(accounts...).Value); err != nil || !slices.Equal(got, accounts) {
			t.Errorf("got %q, %v; want %q", got, err, accounts)
		}
		if got, err := ParseRecords(Records(records...).Value); err != nil || !slices.Equal(got, records) {
			t.Errorf("got %v, %v; want %v", got, err, records)
		}
	})
}

func TestMalformedCollectionsAreErrors(t *testing.T) {
	for _, text := range []string{"", "1", "[1", "[1 ]", "[1  2]", "['a]", "[[1]]", "['a'b]"} {
		if got, err := ParseElements(text); err == nil {
			t.Errorf("ParseElements(%q) = %q, want an error", text, got)
		}
	}
	for _, text := range []string{"a", "a=", "=1", "a=1 ", "a=1,b=2"} {
		if got, err := ParseAccounts(text); err == nil {
			t.Errorf("ParseAccounts(%q) = %q, want an error", text, got)
		}
	}
	for _, text := range []string{"x", "x=a@", "x=a@-1", "x=a@b", "x=a y=b", "x=a@9223372036854775808"} {
		if got, err := ParseRecords(text); err == nil {
			t.Errorf("ParseRecords(%q) = %v, want an error", text, got)
		}
	}
}
