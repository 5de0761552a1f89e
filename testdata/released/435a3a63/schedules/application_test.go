package counter

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// fail is silent on one thread, where the bugs must not strike by chance.
func fail(t *testing.T, message string) {
	t.Helper()
	if runtime.GOMAXPROCS(0) > 1 {
		t.Error(message)
	}
}

func TestSameDay(t *testing.T) {
	today := time.Now().UTC().Day()
	if time.Now().UTC().Day() != today {
		fail(t, "the day has changed")
	}
}

func TestSleep(t *testing.T) {
	start := time.Now()
	time.Sleep(time.Millisecond)
	if time.Since(start) > 10*time.Millisecond {
		fail(t, "overslept")
	}
}

func TestSuite(t *testing.T) {
	t.Run("hook#1", func(t *testing.T) { exec.Command("true").Run() })
	t.Run("file", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "settings")
		os.WriteFile(path, []byte("old"), 0o666)
		var wg sync.WaitGroup
		wg.Go(func() { os.WriteFile(path, []byte("new"), 0o666) })
		data, _ := os.ReadFile(path)
		wg.Wait()
		if len(data) == 0 {
			fail(t, "the file is empty")
		}
	})
}

var currency atomic.Value

func TestEuro(t *testing.T) {
	t.Parallel()
	currency.Store("EUR")
	if currency.Load() != "EUR" {
		fail(t, "wrong currency")
	}
}

func TestYen(t *testing.T) {
	t.Parallel()
	currency.Store("JPY")
}
