//go:build linux && slow

package outside

import (
	"bufio"
	"context"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestGuideToCIWithAFleet(t *testing.T) {
	_, fleet := partsOfGuideToCI(t)
	const seedsOfPage, seeds = "1000000", "50000"
	p := pageOf(t, "docs/guides/ci.md", fleet)
	dir := ownRegister(t)
	write(t, filepath.Join(dir, "fleet_test.go"), "package register\n\n"+only(t, p.code(), 1)[0])
	for _, command := range []string{"go mod edit *", "go mod tidy", "go test -c *"} {
		p.run(t, dir, command, 0)
	}

	// The embedded server keeps its hunts in the cache, and would resume one that was interrupted.
	settings := "export XDG_CACHE_HOME=$PWD/cache; " +
		p.bounded(t, "export *", seedsOfPage, seeds, "those are enough for the second process to join in time") + "; "
	serve := p.bounded(t, "SEEDBED_FLEET=embedded*", ":4222", ":0", "the port may be in use")
	first := shell(t.Context(), dir, settings+serve+" 2>&1")
	pipe, err := first.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := first.Start(); err != nil {
		t.Fatal(err)
	}
	var printed strings.Builder
	output := bufio.NewReader(io.TeeReader(pipe, &printed))
	address := ""
	for address == "" {
		line, err := output.ReadString('\n')
		if err != nil {
			t.Fatalf("the test has printed no address: %v\n%s", first.Wait(), &printed)
		}
		address = regexp.MustCompile(`nats://\S+`).FindString(line)
	}

	join := strings.Replace(p.take(t, "SEEDBED_FLEET=nats://TOKEN*"), "nats://TOKEN@127.0.0.1:4222", address, 1)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var joined strings.Builder
	second := shell(ctx, dir, settings+join+" 2>&1")
	second.Stdout = &joined
	if err := second.Start(); err != nil {
		t.Fatal(err)
	}

	if _, err := io.Copy(io.Discard, output); err != nil {
		t.Error(err)
	}
	if err := first.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, &printed)
	}
	p.shows(t, "can take part", printed.String())
	p.shows(t, "seeds hold", strings.ReplaceAll(printed.String(), seeds+" seeds", seedsOfPage+" seeds"))

	if err := second.Wait(); err != nil || !strings.Contains(joined.String(), seeds+" seeds hold") {
		t.Errorf("the second process has ended with %v:\n%s", err, &joined)
	}
}
