package cli

import (
	"strings"
	"testing"
	"time"
)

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
		s, rest, err := searchFlags(strings.Fields(c.args))
		if err == nil {
			err = s.inherit(strings.Fields(c.defaults), rest)
		}
		if err != nil || s.Timeout != c.timeout || s.Verbose != c.verbose {
			t.Errorf("%+v: got %+v, %v", c, s.Options, err)
		}
	}
}
