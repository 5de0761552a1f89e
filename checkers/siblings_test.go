package checkers

import "testing"

// A client repeats a write of unknown outcome, as Workload.Retries does. The read is correct.
func TestSiblingsDoesNotBlameAReadForARepeatedValue(t *testing.T) {
	h := script(t, "1 write x 7\n1 unknown\n2 read x\n2 ok 7\n1 write x 7\n1 ok")
	if found := Siblings(h, 0, false); len(found) != 1 || found[0].Kind != "value written twice" {
		t.Errorf("found %v, want that the value was written twice", found)
	}
}
