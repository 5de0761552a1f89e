//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"log"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestDiskExcusesOnlyTheCrashLoopsThatItCanCause(t *testing.T) {
	// It never starts again once a sync has failed.
	store := func() {
		file, err := os.OpenFile("/lock", os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		if err != nil {
			log.Fatal(err)
		}
		file.WriteString("x")
		os.ReadFile("/lock")
		log.Fatal(file.Sync())
	}
	cache := func() {
		file, _ := os.Create("/cache")
		file.WriteString("x")
		if err := file.Sync(); err != nil {
			log.Fatal(err)
		}
		idle()
	}
	needs := func(peer string) func() {
		return func() {
			time.Sleep(100 * time.Millisecond)
			_, err := net.DialTimeout("tcp", peer+":1", time.Second)
			log.Fatal(err)
		}
	}
	rot := faults.Plan{{For: time.Second, Fault: faults.BitRot{Node: 1, Rate: choice.Always}}}
	failingCache := append(faults.Plan{{For: time.Second, Fault: faults.SyncFailure{Node: 2, Rate: choice.Always}}}, failingSyncs...)
	const (
		loops   = `^violated: liveness: at \S+ worker keeps exiting`
		excused = `^holds: .*; 2 possible crash loops were excused.*crash loop of worker .*: exit status 1 after .*dial tcp.*"syncfailure"`
	)
	for name, test := range map[string]struct {
		plan   faults.Plan
		worker func()
		want   string
	}{
		"its own mistake":         {failingSyncs, func() { os.Exit(2) }, loops},
		"beside corrupt data":     {rot, func() { os.Exit(2) }, loops},
		"it needs a sound server": {failingSyncs, needs("other"), loops},
		"it needs the store":      {failingSyncs, needs("store"), excused},
		"it needs one that does":  {failingSyncs, needs("gateway"), excused},
		"its peer has recovered":  {failingCache, needs("cache"), loops},
	} {
		got := verdictOf(t, test.plan, func(w *sim.World) {
			w.Machine("store", store)
			w.Machine("cache", cache)
			w.Machine("gateway", func() { net.Dial("tcp", "store:1"); idle() })
			w.Machine("other", idle)
			w.Machine("worker", test.worker)
		})
		matches(t, name, got, test.want)
	}
}

func TestFailedReadExcusesOnlyTheExitOfItsStart(t *testing.T) {
	// Its lock outlasts an exit, which is a bug whatever the reason for the exit is.
	store := func(locks bool) func() {
		return func() {
			if locks && os.Mkdir("/lock", 0o755) != nil {
				log.Fatal("the store is locked")
			}
			if _, err := os.Stat("/data"); err != nil {
				file, _ := os.Create("/data")
				file.WriteString("x")
				file.Sync()
			}
			if _, err := os.ReadFile("/data"); err != nil {
				log.Fatal(err)
			}
			idle()
		}
	}
	failingReads := faults.Plan{{Fault: faults.ReadError{Node: 1, Rate: choice.Always}}}
	got := verdictOf(t, failingReads, func(w *sim.World) { w.Machine("store", store(true)) })
	matches(t, "a stale lock", got, `^violated: liveness: at \S+ store keeps exiting.*the store is locked`)

	got = verdictOf(t, failingReads, func(w *sim.World) { w.Machine("store", store(false)) })
	matches(t, "no lock", got, `^holds: .*crash loop of store .*read /data: input/output error.*"readerror"`)

	badSector := faults.Plan{{For: time.Second, Fault: faults.Unreadable{Node: 1, Rate: choice.Always}}}
	got = verdictOf(t, badSector, func(w *sim.World) { w.Machine("store", store(true)) })
	matches(t, "damage", got, `^holds: .*crash loop of store .*the store is locked.*"unreadable"`)
}

func TestFullDiskExcusesNoCrashLoopThatOutlastsIt(t *testing.T) {
	store := func() {
		content, err := os.ReadFile("/state")
		if err == nil && len(content) == 0 {
			log.Fatal("the state is empty")
		}
		file, _ := os.Create("/state")
		time.Sleep(500 * time.Millisecond)
		if _, err := file.WriteString("x"); err != nil {
			log.Fatal(err)
		}
		idle()
	}
	full := faults.Plan{{At: 100 * time.Millisecond, For: time.Second, Fault: faults.DiskFull{Node: 1}}}
	got := verdictOf(t, full, func(w *sim.World) { w.Machine("store", store) })
	matches(t, "a full disk", got, `^violated: liveness: at \S+ store keeps exiting.*the state is empty`)
}

func TestFailureAfterAMissingSystemCallIsUnknown(t *testing.T) {
	missingCall := func() error {
		_, _, errno := syscall.Syscall(499, 0, 0, 0)
		return errno
	}
	waitsForServer := func(p *sim.Process) {
		p.Run(func() {
			for _, err := net.Dial("tcp", "server:1"); err != nil; _, err = net.Dial("tcp", "server:1") {
				time.Sleep(time.Second)
			}
		})
	}
	exitOnce := func() {
		if os.Mkdir("/started", 0o755) == nil {
			os.Exit(1)
		}
		idle()
	}
	nothing := func(*sim.Process) {}
	const unknown = `^unknown: unsupported: .*server makes a system call that the simulated Linux lacks: 499\.`
	for name, test := range map[string]struct {
		server func()
		client func(*sim.Process)
		want   string
	}{
		"crash loop":           {func() { log.Fatal(missingCall()) }, nothing, unknown + ".*keeps exiting"},
		"and a client waits":   {func() { log.Fatal(missingCall()) }, waitsForServer, unknown + ".*had not finished"},
		"panic":                {func() { panic(missingCall()) }, nothing, unknown},
		"another panic":        {func() { log.Print(missingCall()); panic("a bug") }, nothing, "^violated: panic"},
		"it exits once":        {func() { missingCall(); exitOnce() }, waitsForServer, "^violated: liveness"},
		"it does without":      {func() { missingCall(); idle() }, nothing, "^holds"},
		"it forgets to listen": {func() { missingCall(); idle() }, waitsForServer, "^violated: liveness"},
	} {
		got := verdictOf(t, nil, func(w *sim.World) {
			w.Machine("server", test.server)
			w.Go("client", test.client)
		})
		matches(t, name, got, test.want)
	}
}
