package shrinker_test

import (
	"testing"

	"seedbed.example/internal/base/garbage"
)

func TestMain(m *testing.M) {
	garbage.CollectRarely() // as a hunt does
	m.Run()
}
