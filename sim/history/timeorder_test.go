package history

import (
	"fmt"
	"testing"
	"time"
)

func TestTimesThatGoBackDecideTheOrder(t *testing.T) {
	for _, test := range []struct {
		times [][2]time.Duration
		want  string // each client with the positions of its call and return
	}{
		{[][2]time.Duration{{1, 10}, {2, 3}}, "0:1-4 1:2-3 "},
		{[][2]time.Duration{{5, 6}, {-2, -1}}, "1:1-2 0:3-4 "},
		{[][2]time.Duration{{2, 3}, {1, 2}}, "1:1-3 0:2-4 "},
		{[][2]time.Duration{{-2, -1}, {-1, 3}}, "0:1-2 1:3-4 "},
		{[][2]time.Duration{{1, 0}, {1, 0}}, "0:1-2 1:3-4 "},
		{[][2]time.Duration{{1, 5}, {2, 0}, {6, 7}}, "0:1-3 1:2-4 2:5-6 "},
		{[][2]time.Duration{{1, 2}, {0, 0}}, "0:1-2 1:3-4 "},
		{[][2]time.Duration{{1, 2}, {0, 3}}, "1:1-4 0:2-3 "},
		{[][2]time.Duration{{0, 2}, {2, 3}}, "0:1-2 1:3-4 "},
	} {
		var h History
		for client, times := range test.times {
			id := h.Invoke(client, times[0], nil)
			h.Operations() // reading must not change what an ID means
			h.Return(id, times[1], OK, nil)
		}
		for _, h := range []*History{&h, h.After()} {
			got := ""
			for _, op := range h.Operations() {
				got += fmt.Sprintf("%d:%d-%d ", op.Client, op.Invoked, op.Returned)
			}
			if got != test.want {
				t.Errorf("%v: got %s, want %s", test.times, got, test.want)
			}
		}
	}
}
