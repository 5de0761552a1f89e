// Package attributes has tests that bring out each attribute of seedbed test -json.
package attributes

import "testing"

func TestPass(t *testing.T) {}

func TestLeak(t *testing.T) {
	go func() { make(chan int) <- 1 }()
}

func TestLeftOut(t *testing.T) { t.SkipNow() }
