//go:build linux && (amd64 || arm64)

package machine

import (
	"fmt"
	"testing"

	"seedbed.example/internal/base/goflags"
)

func TestFlagsOfTheGoCommand(t *testing.T) {
	for command, want := range map[string]string{
		"test -v -run X -race . -coverpkg ./... --mod=vendor": "[-race=true -coverpkg=./... -mod=vendor] []",
		"test -ldflags '-s -w' -race=false -tags a":           "[-ldflags=-s -w -race=false] []",
		"test a.go -trimpath b_test.go -args -race c.go":      "[-trimpath=true] [a.go b_test.go]",
		"run -tags a -gcflags all=-N ./cmd -race c.go":        "[-gcflags=all=-N] []",
		"run -race a.go b.go -mod=x c.go":                     "[-race=true] [a.go b.go]",
		"tool name -race":                                     "[] []",
	} {
		if got := fmt.Sprint(parseCommand(goflags.Words(command))); got != want {
			t.Errorf("go %s: got %s, want %s", command, got, want)
		}
	}
}
