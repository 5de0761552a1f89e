package cli

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"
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

func TestSearchInheritsDefaultsOfGoTest(t *testing.T) {
	for _, c := range []struct {
		defaults, args string
		timeout        time.Duration
		verbose        bool
	}{
		{"", "-seeds 5", goTimeout, false},
		{"-v -timeout=1h", "-seeds 5", time.Hour, true},
		{"-v -timeout=1h", "-seeds 5 -timeout 0 -v=false", -1, false},
		{"", "-seeds 5 -args -v", goTimeout, false},
	} {
		s, rest, err := searchFlags(t.Context(), strings.Fields(c.args))
		if err == nil {
			err = s.inherit(strings.Fields(c.defaults), rest)
		}
		if err != nil || s.Timeout != c.timeout || s.Verbose != c.verbose {
			t.Errorf("%+v: got %+v, %v", c, s.Options, err)
		}
	}
}
