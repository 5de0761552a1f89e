package cli

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestTestsKeepTheirOwnFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("GOWORK", "off")
	err := os.CopyFS(".", fstest.MapFS{
		"go.mod":      {Data: []byte("module m\n")},
		"a/a_test.go": {Data: []byte(`package a; import "flag"; var _ = flag.String("plain", "", "")`)},
		"b/b_test.go": {Data: []byte(`package b; import "flag"; var _ = flag.Bool("keep-going", false, "")`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	for args, want := range map[string]string{
		"./a -plain=text":                       "./a -plain=text",
		"./b -keep-going":                       "./b -keep-going",
		"-seeds 5 ./a -keep-going -plain=false": "./a -plain=false",
		"-seeds 5 ./b -keep-going -plain=false": "./b -keep-going",
		"-seeds 5 -keep-going -plain=false ./a": "./a",
	} {
		_, rest, err := searchFlags(t.Context(), strings.Fields(args))
		if err != nil || strings.Join(rest, " ") != want {
			t.Errorf("%s: go test gets %q, with the error %v; want %s", args, rest, err, want)
		}
	}
}
