//go:build slow

package slow

import "testing"

func TestTagEnables(t *testing.T) {
	if !Enabled {
		t.Error("the build has the tag, and no sweep would be long")
	}
}
