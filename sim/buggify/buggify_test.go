package buggify

import "testing"

func TestNoFaultOccursOutsideOfASimulation(t *testing.T) {
	for _, name := range []string{"Put fails", "", "..", "../../self", "../../../tmp", "a\x00b"} {
		if Offer(name) {
			t.Errorf("Offer(%q) is true", name)
		}
	}
}
