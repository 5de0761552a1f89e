//go:build !slow

package slow

import "testing"

func TestDisabledWithoutTheTag(t *testing.T) {
	if Enabled {
		t.Error("the build lacks the tag, and all sweeps would be long")
	}
}
