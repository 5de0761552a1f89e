package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestHuntSaysThatItHasNoWorker(t *testing.T) {
	var said strings.Builder
	announce := (&app{err: &said}).announceIdle()
	for _, seconds := range []time.Duration{0, 1, 3, 4, 59, 60, 61, 0, 2, 5} {
		announce(seconds * time.Second)
	}
	got := regexp.MustCompile(`no worker for \w+`).FindAllString(said.String(), -1)
	if want := []string{"no worker for 3s", "no worker for 1m0s", "no worker for 5s"}; !slices.Equal(got, want) {
		t.Errorf("it says %q, want %q", got, want)
	}
}
