package evidence

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestDiskExcusesAreTheSameInAnyOrder(t *testing.T) {
	var all []DiskExcuse
	for _, letter := range "abcdefghijklmnop" {
		all = append(all, NewDiskExcuse("a panic", "a", string(letter)+": input/output error", []string{"diskfull"}))
	}
	for i, kind := range []string{"diskfull", "bitrot", "diskfull"} {
		all = append(all, NewDiskExcuse("a panic", "cba"[i:i+1], fmt.Sprintf("zero at 0xc%d", i/2), []string{kind}))
	}

	var first []string
	random := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		var sum Evidence
		for part := range slices.Chunk(all, 1+random.IntN(len(all))) {
			var worker, received Evidence
			for _, x := range part {
				worker.AddDiskExcuse(x)
			}
			data, _ := json.Marshal(worker)
			if err := json.Unmarshal(data, &received); err != nil {
				t.Fatal(err)
			}
			sum.Add(&received)
		}
		lines := sum.ExcusedByDisks()
		if first == nil {
			first = lines
		}
		if !slices.Equal(lines, first) {
			t.Fatalf("got %q, and in another order %q", first, lines)
		}
	}

	const want = `whether a panic of b is a bug, since faults of a disk excuse it: zero at 0xc0. ` +
		`It counts with Without: []string{"bitrot", "diskfull"}`
	if len(first) != listedExcuses+1 || first[0] != want || !strings.HasPrefix(first[listedExcuses], "further") {
		t.Errorf("got %q", first)
	}
}

func TestDiskExcuseIsOneShortLineWithoutSecrets(t *testing.T) {
	x := NewDiskExcuse("a panic", "a", "open postgres://app:hunter2secret@db/app\n"+strings.Repeat("ä ", 5000)+"the cause", nil)
	if len(x.Text) > 500 || strings.Contains(x.Text, "hunter2") || strings.Contains(x.Text, "\n") ||
		!strings.HasPrefix(x.Text, "open postgres") || !strings.HasSuffix(x.Text, "the cause") {
		t.Errorf("got %q", x.Text)
	}
}

func TestDiskExcuseHasOneNameForABadDisk(t *testing.T) {
	x := NewDiskExcuse("a panic", "a", "zero", []string{"bitrot", "diskfull", "misdirect", "syncfailure", "syncignored", "unreadable"})
	if !strings.HasSuffix(x.String(), `Without: []string{"baddisk", "diskfull"}`) {
		t.Errorf("got %s", x)
	}
}
