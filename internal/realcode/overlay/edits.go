package overlay

import (
	"fmt"
	"strings"
)

// An edit changes one place of a file of the Go distribution, or each place where the anchor
// occurs if every is set. Exactly one of before, after and instead has the new text.
type edit struct {
	file    string // below GOROOT/src
	anchor  string
	before  string
	after   string
	instead string
	every   bool
	from    int // the first minor version of Go 1 that needs it; 0 for all
	until   int // the last one; 0 for all
}

// apply returns the text of a file after an edit.
func (e *edit) apply(text string) (string, error) {
	found := strings.Count(text, e.anchor)
	if found == 0 || found > 1 && !e.every {
		return "", fmt.Errorf("%s: %q occurs %d times, want 1", e.file, e.anchor, found)
	}
	replacement := e.before + e.anchor + e.after
	if e.instead != "" {
		replacement = e.instead
	}
	return strings.ReplaceAll(text, e.anchor, replacement), nil
}

// needed reports whether a minor version of Go 1 needs the edit.
func (e *edit) needed(minor int) bool {
	return minor >= e.from && (e.until == 0 || minor <= e.until)
}

// onMachine returns the edit with which a function of package runtime begins with a statement if a machine calls it.
// Signature is the end of its declaration.
func onMachine(file, signature, statement string) edit {
	return edit{file: file, anchor: " " + signature + " {\n", after: "	if sbInMachine() {\n		" + statement + "\n	}\n"}
}

// asOutput returns the edit with which a function counts as output of a kind: see seedbed_output.go.txt.
func asOutput(file, signature, kind string) edit {
	return edit{file: file, anchor: " " + signature + " {\n", after: outputOf(kind)}
}

func outputOf(kind string) string {
	return "	defer runtime.SeedbedEndOutput(runtime.SeedbedBeginOutput(runtime.Seedbed" + kind + "))\n"
}

// computes returns the edit with which a function of a file of package gob takes some nanoseconds.
func computes(file, signature, cost string) edit {
	return edit{file: "encoding/gob/" + file, anchor: " " + signature + " {\n",
		after: "	runtime.SeedbedComputes(" + cost + ")\n"}
}

func importsRuntime(file string) edit {
	return edit{file: file, anchor: "\nimport (\n", after: "	\"runtime\"\n"}
}

// The calls that the methods of atomic types make first.
const (
	atomicPoint = "runtime_seedbedPoint(uintptr(unsafe.Pointer(x)))"
	atomicLoad  = "runtime_seedbedLoad(uintptr(unsafe.Pointer(x)))"
	finePoint   = "runtime_seedbedFinePoint()"
)

// Texts that several edits insert.
const (
	usesCond       = "	sbUses(uintptr(unsafe.Pointer(l)), sbSignals)\n"
	aside          = "	defer sbAttach(sbAside())\n"
	ownEnvironment = "	if sbOwnEnvironment(key) {\n		return\n	}\n"
)

// edits are all changes of the Go distribution. Each group begins with its reason.
var edits = []edit{
	// A goroutine that becomes runnable waits in the queue of its bubble, unless the token is free.
	{file: "runtime/synctest.go", anchor: "	active  int // other sources of activity\n", after: "	sb      sbScheduler\n"},
	{file: "runtime/runtime2.go", anchor: "	bubble  *synctestBubble\n", after: "	sb      sbG\n"},
	{file: "runtime/proc.go", anchor: "	runqput(mp.p.ptr(), gp, next)\n	wakep()\n", instead: "	if sbRunqput(mp.p.ptr(), gp, next) {\n		wakep()\n	}\n"},
	{file: "runtime/proc.go", anchor: "		runqput(pp, newg, true)\n\n		if mainStarted {\n", instead: "		if sbRunqput(pp, newg, true) && mainStarted {\n"},
	{file: "runtime/synctest.go", anchor: "		runqput(pp, bubble.main, true)\n", instead: "		sbRunqput(pp, bubble.main, true)\n"},
	{file: "runtime/proc.go", anchor: "		newg.bubble = callergp.bubble\n", after: "		sbCreate(newg, callergp)\n"},

	// The root of a bubble has the token first.
	{file: "runtime/synctest.go", anchor: "	gp.bubble = bubble\n	defer func() {\n		gp.bubble = nil\n	}()\n\n	// This is newproc",
		instead: "	gp.bubble = bubble\n	bubble.sbInit(gp)\n	defer func() {\n		systemstack(func() { bubble.sbExit(gp) })\n		gp.bubble = nil\n	}()\n\n	// This is newproc"},

	// The token moves on when its holder blocks, yields, ends or switches to a coroutine.
	{file: "runtime/proc.go", anchor: "	// N.B. Not using casGToWaiting here because the waitreason is\n	// set by park_m's caller.\n",
		before: "	passes := bubble != nil && bubble.sbPark(gp)\n"},
	{file: "runtime/proc.go", anchor: "				bubble.decActive()\n			}\n			if trace.ok() {\n				trace.GoUnpark(gp, 2)",
		before: "				if passes {\n					bubble.sbUnpark(gp)\n				}\n"},
	{file: "runtime/proc.go", anchor: "	if bubble != nil {\n		bubble.decActive()\n	}\n\n	schedule()\n}\n\nfunc goschedImpl",
		instead: "	if bubble != nil {\n		bubble.decActive()\n		if passes {\n			bubble.sbNext()\n		}\n	}\n\n	schedule()\n}\n\nfunc goschedImpl"},
	{file: "runtime/proc.go", anchor: "	if preempted && sched.gcwaiting.Load() {\n", before: "	yields := gp.bubble != nil && !preempted // to the next one in its bubble, so no thread has to wake up\n"},
	{file: "runtime/proc.go", anchor: "		runqput(pp, gp, true)\n	} else {\n		lock(&sched.lock)\n		globrunqput(gp)\n",
		instead: "		runqput(pp, gp, true)\n	} else if yields {\n		gp.bubble.sbYield(pp, gp)\n	} else {\n		lock(&sched.lock)\n		globrunqput(gp)\n"},
	{file: "runtime/proc.go", anchor: "	if mainStarted {\n		wakep()\n", instead: "	if mainStarted && !yields {\n		wakep()\n"},
	{file: "runtime/proc.go", anchor: "	dropg()\n	runqput(pp, gp, false)\n	schedule()\n",
		instead: "	dropg()\n	if b := gp.bubble; b != nil {\n		b.sbYield(pp, gp)\n	} else {\n		runqput(pp, gp, false)\n	}\n	schedule()\n"},
	{file: "runtime/proc.go", anchor: "	gdestroy(gp)\n	schedule()\n", before: "	if b := gp.bubble; b != nil {\n		b.sbExit(gp)\n	}\n"},
	{file: "runtime/proc.go", anchor: "	gp.bubble = nil\n	gp.fipsOnlyBypass", before: "	gp.sb = sbG{}\n"},
	{file: "runtime/coro.go", anchor: "	canCAS := true\n	bubble := gp.bubble\n", after: "	from := gp\n"},
	{file: "runtime/coro.go", anchor: "	if bubble != nil {\n		bubble.decActive()\n	}\n", before: "	if bubble != nil {\n		bubble.sbSwitch(from, gnext)\n	}\n"},

	// A bubble counts its goroutines that are not blocked, to wake its root. A machine has no root.
	{file: "runtime/proc.go", anchor: "	if gp.bubble != nil {\n		systemstack(func() {\n			gp.bubble.changegstatus(", instead: "	if gp.bubble != nil && gp.bubble.sbCounts() {\n		systemstack(func() {\n			gp.bubble.changegstatus("},
	{file: "runtime/synctest.go", anchor: "func (bubble *synctestBubble) changegstatus(gp *g, oldval, newval uint32) {\n", after: "	if !bubble.sbCounts() {\n		return\n	}\n	bubble.sbOrderTurn(gp, oldval, newval)\n"},
	{file: "runtime/race0.go", anchor: "const raceenabled = false\n", after: "func sbRaceIgnoresSync(*g, bool) {}\n"},
	{file: "runtime/race.go", anchor: "const raceenabled = true\n", after: `
func sbRaceIgnoresSync(gp *g, ignores bool) {
	if ignores {
		racecall(&__tsan_go_ignore_sync_begin, gp.racectx, 0, 0, 0)
	} else {
		racecall(&__tsan_go_ignore_sync_end, gp.racectx, 0, 0, 0)
	}
}
`},
	{file: "runtime/synctest.go", anchor: "func (bubble *synctestBubble) incActive() {\n", after: "	if !bubble.sbCounts() {\n		return\n	}\n"},
	{file: "runtime/synctest.go", anchor: "func (bubble *synctestBubble) decActive() {\n", after: "	if !bubble.sbCounts() {\n		return\n	}\n"},

	// What the runtime does for itself in a goroutine of a bubble does not move the token.
	{file: "runtime/proc.go", anchor: "	goschedImpl(gp, false)\n}\n\nfunc gopreempt_m", instead: "	goschedImpl(gp, true)\n}\n\nfunc gopreempt_m"},
	{file: "runtime/mgc.go", anchor: "func GC() {\n",
		after: "	if b := sbDetach(); b != nil {\n		defer sbCollected(b)\n	}\n"},
	{file: "runtime/mgcmark.go", anchor: "			Gosched()\n", instead: "			b := sbDetach()\n			Gosched()\n			sbAttach(b)\n"},

	// Scheduling points: operations on channels, mutexes, wait groups and, except on machines, atomic variables. The
	// methods of atomic types call functions without a point: see atomics.go.
	{file: "runtime/chan.go", anchor: "func chansend1(c *hchan, elem unsafe.Pointer) {\n", after: "	sbPoint()\n"},
	{file: "runtime/chan.go", anchor: "func chanrecv1(c *hchan, elem unsafe.Pointer) {\n", after: "	sbPoint()\n"},
	{file: "runtime/chan.go", anchor: "func chanrecv2(c *hchan, elem unsafe.Pointer) (received bool) {\n", after: "	sbPoint()\n"},
	{file: "runtime/chan.go", anchor: "func selectnbsend(c *hchan, elem unsafe.Pointer) (selected bool) {\n", after: "	sbPoint()\n"},
	{file: "runtime/chan.go", anchor: "func selectnbrecv(elem unsafe.Pointer, c *hchan) (selected, received bool) {\n", after: "	sbPoint()\n"},
	{file: "runtime/chan.go", anchor: "func closechan(c *hchan) {\n", after: "	sbPoint()\n"},
	{file: "runtime/select.go", anchor: "	gp := getg()\n	if debugSelect {\n", before: "	sbPoint()\n"},
	{file: "sync/mutex.go", anchor: "func (m *Mutex) Lock() {\n", after: "	m.seedbedLocks()\n"},
	{file: "sync/rwmutex.go", anchor: "func (rw *RWMutex) RLock() {\n", after: "	rw.w.seedbedLocks()\n"},
	{file: "sync/mutex.go", anchor: "func (m *Mutex) TryLock() bool {\n", after: "	m.seedbedLocks()\n"},

	{file: "sync/atomic/type.go", anchor: " { Store", instead: " { " + atomicPoint + "; SeedbedStore", every: true},
	{file: "sync/atomic/type.go", anchor: " { return Swap",
		instead: " { " + atomicPoint + "; return SeedbedSwap", every: true},
	{file: "sync/atomic/type.go", anchor: " { return (*T)(Swap",
		instead: " { " + atomicPoint + "; return (*T)(SeedbedSwap"},
	{file: "sync/atomic/type.go", anchor: " { return Add",
		instead: " { " + atomicPoint + "; return SeedbedAdd", every: true},
	{file: "sync/atomic/type.go", anchor: "	return CompareAndSwap", every: true,
		instead: "	" + atomicPoint + "\n	return SeedbedCompareAndSwap"},
	{file: "sync/atomic/value.go", anchor: "func (v *Value) Store(val any) {\n", after: "	runtime_seedbedPoint(uintptr(unsafe.Pointer(v)))\n"},
	{file: "sync/atomic/value.go", anchor: "func (v *Value) CompareAndSwap(old, new any) (swapped bool) {\n", after: "	runtime_seedbedPoint(uintptr(unsafe.Pointer(v)))\n"},

	// Tests have further scheduling points, so that there is one at every synchronization.
	{file: "sync/atomic/type.go", anchor: " { return And",
		instead: " { " + finePoint + "; return SeedbedAnd", every: true},
	{file: "sync/atomic/type.go", anchor: " { return Or",
		instead: " { " + finePoint + "; return SeedbedOr", every: true},
	{file: "sync/atomic/value.go", anchor: "func (v *Value) Load() (val any) {\n", after: "	" + finePoint + "\n"},
	{file: "sync/atomic/value.go", anchor: "func (v *Value) Swap(new any) (old any) {\n",
		after: "	" + finePoint + "\n"},
	{file: "sync/atomic/value.go", anchor: ":= LoadPointer(", instead: ":= SeedbedLoadPointer(", every: true},
	{file: "sync/atomic/value.go", anchor: "StorePointer(", before: "Seedbed", every: true},
	{file: "sync/atomic/value.go", anchor: "CompareAndSwapPointer(", before: "Seedbed", every: true},
	{file: "sync/atomic/value.go", anchor: " SwapPointer(", instead: " SeedbedSwapPointer("},
	{file: "sync/cond.go", anchor: "	c.checker.check()\n", before: "	" + finePoint + "\n", every: true},
	{file: "sync/map.go", anchor: "	m.m.", before: "	" + finePoint + "\n", every: true},
	{file: "sync/map.go", anchor: "	return m.m.", before: "	" + finePoint + "\n", every: true},
	{file: "runtime/chan.go", anchor: "func chanlen(c *hchan) int {\n", after: "	sbFinePoint()\n"},
	{file: "runtime/time.go", anchor: "func timeSleep(ns int64) {\n", after: "	sbBeforeSleep(ns)\n"},
	{file: "runtime/time.go", anchor: "	return t.stop()\n", before: "	sbFinePoint()\n"},
	{file: "runtime/time.go", anchor: "func resetTimer(t *timeTimer, when, period int64) bool {\n",
		after: "	sbFinePoint()\n"},
	{file: "runtime/proc.go", anchor: "			wakep()\n		}\n	})\n}\n\n// Create a new g in state",
		instead: "			wakep()\n		}\n	})\n	sbFinePoint()\n}\n\n// Create a new g in state"},

	// Tests are compiled without intrinsics, and may inline this one, which has no body.
	{file: "crypto/internal/constanttime/constant_time.go",
		anchor:  "	panic(\"unreachable; must be intrinsicified\")\n",
		instead: "	if b {\n		return 1\n	}\n	return 0\n"},

	// The implementations of locks and pools have no points inside.
	{file: "internal/sync/mutex.go", anchor: "atomic.CompareAndSwapInt32(",
		instead: "atomic.SeedbedCompareAndSwapInt32(", every: true},
	{file: "internal/sync/mutex.go", anchor: "atomic.AddInt32(", instead: "atomic.SeedbedAddInt32(", every: true},
	{file: "internal/poll/fd_mutex.go", anchor: "atomic.LoadUint64(",
		instead: "atomic.SeedbedLoadUint64(", every: true},
	{file: "internal/poll/fd_mutex.go", anchor: "atomic.CompareAndSwapUint64(",
		instead: "atomic.SeedbedCompareAndSwapUint64(", every: true},
	{file: "sync/cond.go", anchor: "atomic.CompareAndSwapUintptr(", instead: "atomic.SeedbedCompareAndSwapUintptr("},

	// A goroutine that looks again and again whether another is ready gives way after some time.
	{file: "sync/atomic/type.go", anchor: " { return Load",
		instead: " { " + atomicLoad + "; return SeedbedLoad", every: true},
	{file: "sync/atomic/type.go", anchor: " { return (*T)(Load",
		instead: " { " + atomicLoad + "; return (*T)(SeedbedLoad"},
	{file: "runtime/proc.go", anchor: "func Gosched() {\n", after: "	getg().sb.idle.yields++\n	sbSpin()\n"},

	{file: "runtime/time.go", anchor: "		sec = bubble.now / (1000 * 1000 * 1000)\n		nsec = int32(bubble.now % (1000 * 1000 * 1000))\n",
		instead: "		if bubble.sb.machine.on {\n			return bubble.machineNow()\n		}\n		now := bubble.sbNow()\n		sec, nsec = now/1e9, int32(now%1e9)\n"},
	{file: "runtime/time.go", anchor: "	isChan ", before: "	sbLead int64 // see synctestBubble.lead\n	sbShort bool // see sbShortTimer\n"},
	{file: "runtime/time.go", anchor: "		next = t.when + t.period*(1+delay/t.period)\n", instead: "		next = t.sbNextTick(delay)\n"},
	{file: "runtime/time.go", anchor: "	if when <= 0 {\n		throw(\"timer when must be positive\")\n", before: "	when = t.sbRound(when)\n"},

	// What a test prints does not change its run.
	importsRuntime("fmt/print.go"),
	asOutput("fmt/print.go", "doPrintf(format string, a []any)", "Formats"),
	asOutput("fmt/print.go", "doPrint(a []any)", "Formats"),
	asOutput("fmt/print.go", "doPrintln(a []any)", "Formats"),
	asOutput("fmt/print.go", "Fprintf(w io.Writer, format string, a ...any) (n int, err error)", "Prints"),
	asOutput("fmt/print.go", "Fprint(w io.Writer, a ...any) (n int, err error)", "Prints"),
	asOutput("fmt/print.go", "Fprintln(w io.Writer, a ...any) (n int, err error)", "Prints"),
	asOutput("log/log.go", "appendOutput func([]byte) []byte) error", "Logs"),
	asOutput("log/slog/logger.go", "log(ctx context.Context, level Level, msg string, args ...any)", "Logs"),
	asOutput("log/slog/logger.go", "logAttrs(ctx context.Context, level Level, msg string, attrs ...Attr)", "Logs"),
	asOutput("log/slog/logger.go", "*Logger) With(args ...any) *Logger", "Formats"),
	importsRuntime("encoding/json/encode.go"),
	asOutput("encoding/json/encode.go", "Marshal(v any) ([]byte, error)", "Formats"),
	importsRuntime("encoding/json/v2_encode.go"),
	asOutput("encoding/json/v2_encode.go", "Marshal(v any) ([]byte, error)", "Formats"),
	{file: "testing/testing.go", anchor: "	s = n.callSite(3) + s\n", before: outputOf("Logs"),
		after: "	c.seedbedLogs(s)\n"},
	asOutput("testing/testing.go", "*common) Helper()", "Formats"),
	importsRuntime("time/time.go"),
	{file: "time/time.go", anchor: "	return Now().Sub(t)\n", before: "	runtime.SeedbedSince(t.UnixNano())\n"},

	// Tests of clusters spend most of their time in package gob, for messages and for the state that servers save. No log
	// uses it, so it can take virtual time: that of a slow computer, with its allocations. Schedules depend on these numbers.
	importsRuntime("encoding/gob/encode.go"),
	computes("encode.go", "encodeUint(x uint64)", "10"),
	computes("encode.go", "encode(b *encBuffer, value reflect.Value, ut *userTypeInfo)", "60"),
	computes("encode.go", "encodeStruct(b *encBuffer, engine *encEngine, value reflect.Value)", "45"),
	computes("encode.go", "encodeInterface(b *encBuffer, iv reflect.Value)", "150"),
	importsRuntime("encoding/gob/encoder.go"),
	computes("encoder.go", "writeMessage(w io.Writer, b *encBuffer)", "5000 + b.Len()"),
	importsRuntime("encoding/gob/decode.go"),
	computes("decode.go", "decodeUint() (x uint64)", "15"),
	computes("decode.go", "decodeStruct(engine *decEngine, value reflect.Value)", "60"),
	computes("decode.go", "decodeInterface(ityp reflect.Type, state *decoderState, value reflect.Value)", "300"),
	computes("decode.go", "compileDec(remoteId typeId, ut *userTypeInfo) (engine *decEngine, err error)", "4000"),
	importsRuntime("encoding/gob/decoder.go"),
	computes("decoder.go", "readMessage(nbytes int)", "3000 + nbytes/2"),

	// A sync.Once does its work in the first test that needs it. Other tests have the same choices.
	{file: "sync/once.go", anchor: "func (o *Once) doSlow(f func()) {\n", after: "	runtime_seedbedOnce(true)\n	defer runtime_seedbedOnce(false)\n"},

	// A select tries its cases in their order, or first another one that is ready.
	{file: "runtime/select.go", anchor: "		j := cheaprandn(uint32(norder + 1))\n", instead: "		j := uint32(norder)\n		if gp.bubble == nil {\n			j = cheaprandn(uint32(norder + 1))\n		}\n"},
	{file: "runtime/select.go", anchor: "	// pass 1 - look for something already waiting\n", before: "	if gp.bubble != nil {\n		sbOrder(gp, scases, pollorder, nsends)\n	}\n\n"},

	// Timers of the same moment fire in the order in which they were created, or some later. A
	// select blocks its timer channels in the order of their addresses, so nothing may be drawn there.
	{file: "runtime/time.go", anchor: "	isFake ", before: "	bubble *synctestBubble\n	sb     uint64 // its identity\n"},
	{file: "runtime/time.go", anchor: "	if bubble := getg().bubble; bubble != nil {\n		t.isFake = true\n", after: "		t.sbInit()\n"},
	{file: "runtime/time.go", anchor: "		if gp.bubble != nil {\n			t.isFake = true\n", after: "			t.sbInit()\n"},
	{file: "runtime/time.go", anchor: "			t.rand = cheaprand()\n", instead: "			// Its number is its place among timers of the same moment.\n"},
	{file: "runtime/time.go", anchor: "		return tw.timer.rand < other.timer.rand\n", instead: "		return tw.sbBefore(other)\n"},
	{file: "runtime/time.go", anchor: "		gp.bubble = bubble\n", after: "		t.sbFires(now-delay, now)\n"},

	// Whether a timer that was stopped is still in the heap decides when it fires after a reset. So
	// such timers leave the heap only when all goroutines of the bubble wait.
	{file: "runtime/time.go", anchor: "		if gp.preemptStop {\n", instead: "		if gp.preemptStop || gp.bubble != nil {\n"},
	{file: "runtime/time.go", anchor: "ts == &getg().m.p.ptr().timers && int(", instead: "(bubble != nil || ts == &getg().m.p.ptr().timers) && int(", every: true},

	// No thread has to wake up for the timer of a bubble.
	{file: "runtime/time.go", anchor: "	if wake {\n", instead: "	if wake && !t.isFake {\n", every: true},

	// Mutexes do not spin in a bubble, measure the bubble's time, and a goroutine that waits for one
	// counts as blocked: otherwise a goroutine that sleeps while it holds a mutex would sleep forever.
	{file: "runtime/proc.go", anchor: "func internal_sync_runtime_canSpin(i int) bool {\n", after: "	if getg().bubble != nil {\n		return false\n	}\n"},
	{file: "runtime/sema.go", anchor: "func internal_sync_nanotime() int64 {\n", after: "	if b := getg().bubble; b != nil {\n		return b.now\n	}\n"},
	{file: "runtime/runtime2.go", anchor: "	waitReasonSyncCondWait:          true,\n	waitReasonSynctestWaitGroupWait", instead: "	waitReasonSyncCondWait:          true,\n	waitReasonSyncMutexLock:         true,\n	waitReasonSyncRWMutexRLock:      true,\n	waitReasonSyncRWMutexLock:       true,\n	waitReasonSynctestWaitGroupWait"},
	{file: "runtime/sema.go", anchor: "	goparkunlock(&root.lock, reason, ", instead: "	goparkunlock(&root.lock, sbSemaReason(addr, reason), "},

	{file: "runtime/synctest.go", anchor: "		if next == 0 {\n			break\n		}\n", instead: "		if next == 0 {\n			if bubble.total == 1 || bubble.done {\n				break\n			}\n			unlock(&bubble.mu)\n			woken := bubble.sbWoken()\n			lock(&bubble.mu)\n			if woken {\n				continue\n			}\n			break\n		}\n"},

	// The race detector has another heap, which must not change the seeds of maps.
	{file: "runtime/malloc.go", anchor: "uintptr(bootstrapRand()), 64\n", instead: "^uintptr(0)/5, 64\n"},

	// Randomness in bubbles, and while packages are initialized, depends only on the seed. Maps have
	// the same seeds in every process, since a bubble may use maps that were made outside.
	{file: "runtime/rand.go", anchor: "	globalRand.state.Init(*seed)\n", before: "	for i, c := range seed {\n		sbProcess = sbProcess<<5 ^ sbProcess>>59 ^ uint64(c)<<(i%8)\n	}\n	clear(seed[:])\n	seed[0] = 1\n"},
	{file: "runtime/rand.go", anchor: "	mp := getg().m\n	c := &mp.chacha8\n", before: "	if gp := getg(); sbRandom(gp) {\n		return sbMapValue(gp)\n	}\n"},
	{file: "runtime/rand.go", anchor: "		x, ok := c.Next()\n		if ok {\n			return x\n", instead: "		x, ok := c.Next()\n		if ok {\n			return x ^ sbProcess\n"},
	{file: "runtime/rand.go", anchor: "func maps_rand() uint64 {\n", after: "	if gp := getg(); gp == gp.m.curg {\n		return sbMapValue(gp)\n	}\n"},
	{file: "math/rand/rand.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n"},
	{file: "math/rand/v2/rand.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n"},
	{file: "os/tempfile.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n"},
	{file: "net/dnsclient.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n"},
	{file: "hash/maphash/maphash_runtime.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n", until: 26},
	{file: "hash/maphash/maphash.go", anchor: "linkname runtime_rand runtime.rand\n", instead: "linkname runtime_rand runtime.sbDraw\n", from: 27},
	{file: "runtime/proc.go", anchor: "	fn := main_main ", before: "	sbStarted = true\n"},
	{file: "crypto/internal/sysrand/rand.go", anchor: "func Read(b []byte) {\n", after: "	if runtime_seedbedFill(b) {\n		return\n	}\n"},
	{file: "crypto/internal/sysrand/rand.go", anchor: "var testingOnlyFailRead bool\n", after: "\n//go:linkname runtime_seedbedFill\n//go:noescape\nfunc runtime_seedbedFill(b []byte) bool\n"},

	// In FIPS mode the generator has a state for the whole process, and gets its entropy from the jitter of the clock.
	{file: "crypto/internal/sysrand/rand.go", anchor: "var firstUse ",
		before: "func SeedbedFill(b []byte) bool { return runtime_seedbedFill(b) }\n\n"},
	{file: "crypto/internal/fips140/drbg/rand.go", anchor: "	if !fips140.Enabled {\n		sysrand.Read(b)\n",
		before: "	if sysrand.SeedbedFill(b) {\n		return\n	}\n"},
	{file: "crypto/internal/entropy/v1.0.0/entropy.go", anchor: "import (\n", after: "	\"crypto/internal/sysrand\"\n"},
	{file: "crypto/internal/entropy/v1.0.0/entropy.go", anchor: "func Seed(memory *ScratchBuffer) ([48]byte, error) {\n",
		after: "	if seed := [48]byte{}; sysrand.SeedbedFill(seed[:]) {\n		return seed, nil\n	}\n"},

	// The trace of a recorded run shows the requests that are sent over TLS.
	{file: "crypto/tls/conn.go", anchor: "		if _, err := c.write(outBuf); err != nil {\n",
		before: "		seedbedEncrypted(typ, outBuf, data[:m])\n"},

	// Pools belong to threads, and the collector empties them. Each bubble has its own.
	{file: "sync/pool.go", anchor: "	if x == nil {\n		return\n	}\n	if race.Enabled {", instead: "	if x == nil || p.seedbedPut(x) {\n		return\n	}\n	if race.Enabled {"},
	{file: "sync/pool.go", anchor: "func (p *Pool) Get() any {\n", after: "	if x, ok := p.seedbedGet(); ok {\n		return x\n	}\n"},
	{file: "testing/allocs.go", anchor: "	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))\n",
		after: "	defer runtime.SeedbedCountAllocations(runtime.SeedbedCountAllocations(true))\n"},

	// A search finds out which iterations over maps a failure depends on, by giving them other orders.
	{file: "internal/runtime/maps/table.go", anchor: "	it.entryOffset = rand()\n	it.dirOffset = rand()\n",
		instead: "	it.entryOffset = seedbedOrder(m)\n	it.dirOffset = rand() + it.seedbedPermutation()\n"},
	{file: "internal/runtime/maps/table.go", anchor: "it.tab.groups.group(it.typ, groupIdx", every: true,
		after: "^it.seedbedPermutation()&it.tab.groups.lengthMask"},
	{file: "internal/sync/hashtriemap.go", anchor: "	for j := range i.children {\n		n := i.children[j].Load()\n",
		instead: "	permutation := seedbedPermutation()\n" +
			"	for j := range i.children {\n		n := i.children[j^permutation].Load()\n"},

	// Package testing begins each bubble, and first runs the schedules with which a test has failed.
	{file: "testing/testing.go", anchor: "	go tRunner(t2, f)\n	if !<-t2.signal {", before: "	seed := seedbedBegin(t.name, false)\n"},
	{file: "testing/testing.go", anchor: "	return !t2.failed\n", before: "	t2.seedbedEnd(seed)\n"},
	{file: "testing/testing.go", anchor: "				for _, test := range tests {\n" +
		"					t.Run(test.Name, test.F)\n",
		instead: "				for _, test := range tests {\n					t.seedbedRun(test, i)\n"},
	{file: "testing/testing.go", anchor: "	parseCpuList()\n", before: "	m.seedbedPrepare()\n"},

	// A test that was not written for a bubble can run in one. There it may call t.Run and t.Parallel,
	// and goroutines may be left at its end. It can't use what is outside.
	{file: "testing/testing.go", anchor: "	isSynctest  bool\n",
		after: "	inBubble bool // and was not written for it\n" +
			"	lacksBubble bool // see SeedbedNested\n	lastLogged string\n"},
	{file: "testing/testing.go", anchor: "	if t.isSynctest {\n		panic(\"testing: t.Parallel",
		before: "	if t.seedbedSequential() {\n		return\n	}\n"},
	{file: "testing/testing.go", anchor: "	if t.isSynctest {\n		panic(\"testing: t.Run", instead: "	if t.isSynctest && !t.inBubble {\n		panic(\"testing: t.Run"},
	{file: "testing/testing.go", anchor: "	if t.isSynctest {\n		// There's no point",
		before: "	if t.seedbedAdopted() != nil {\n		return time.Time{}, false\n	}\n"},
	{file: "runtime/synctest.go", anchor: "	if total != 1 {\n",
		instead: "	if total != 1 && !(bubble.done && bubble.sb.adopted) {\n		bubble.sbFails()\n"},
	{file: "testing/testing.go", anchor: "!root.isSynctest && root.parent != nil; root = root.parent {\n",
		// after a panic
		instead: "(!root.isSynctest || root.inBubble && runtime.SeedbedWhole()) && root.parent != nil; " +
			"root = root.parent {\n				if root.inBubble {\n					continue\n				}\n"},
	{file: "testing/testing.go", anchor: "func (c *common) Fail() {\n",
		after: "	if runtime.SeedbedLate() {\n		return\n	}\n	c.seedbedFails()\n"},
	{file: "runtime/netpoll.go", anchor: "		gopark(netpollblockcommit, ",
		before: "		sbWaitsFor(pd)\n"},
	{file: "syscall/exec_unix.go", anchor: "func forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {\n", after: "	if err := seedbedExec(argv0); err != nil {\n		return 0, err\n	}\n"},

	// A search can leave out a subtest. It wants to know when the test reads the clock, but not when package testing does.
	{file: "testing/testing.go", anchor: "	if !ok || shouldFailFast() {\n",
		before: "	ok = ok && !t.seedbedLeavesOut(testName)\n"},
	{file: "testing/testing_other.go", anchor: "now: time.Now()", instead: "now: seedbedNow()"},
	{file: "testing/testing_other.go", anchor: "time.Since(b.now)", instead: "seedbedNow().Sub(b.now)"},

	// A search keeps the artifacts of the run that it reports. The events of Go 1.27 say which output is an error.
	{file: "testing/testing.go", anchor: "	if c.chatty != nil {\n		c.chatty.Updatef(c.name, \"=== ARTIFACTS",
		before: "	seedbedShared.noteArtifacts(c.name, dir)\n"},
	{file: "testing/testing.go", anchor: "type outputWriter struct {\n", until: 26,
		before: "func (o *outputWriter) seedbedWriteError(p []byte) { o.Write(p) }\n\n"},
	{file: "testing/testing.go", anchor: "type outputWriter struct {\n", from: 27,
		before: "func (o *outputWriter) seedbedWriteError(p []byte) { o.write(p, true) }\n\n"},

	// The bubble of a whole process polls its Unix sockets and inotify itself.
	{file: "runtime/netpoll.go", anchor: "	closing bool\n", after: "	sbLocal bool\n"},
	{file: "runtime/netpoll.go", anchor: "	pd := pollcache.alloc()\n",
		before: "	if pd, errno, ok := sbOpenLocal(fd); ok {\n		return pd, errno\n	}\n"},
	{file: "runtime/netpoll.go", anchor: "	netpollclose(pd.fd)\n",
		before: "	if pd.sbLocal {\n		sbCloseLocal(pd)\n		return\n	}\n"},
	{file: "runtime/netpoll.go", anchor: "		d += nanotime()\n", instead: "		d += sbPollTime(pd)\n"},

	// Bubbles don't nest. The search runs such a test twice: its bubbles, and all the rest.
	{file: "testing/synctest/synctest.go", anchor: "func Test(t *testing.T, f func(*testing.T)) {\n",
		after: "	if testing.SeedbedNested(t) {\n		return\n	}\n"},

	// The root of a bubble looks for hangs. Time also passes while goroutines work, so a timer may be overdue.
	{file: "runtime/synctest.go", anchor: "		systemstack(func() {\n			// Clear gp.m.curg",
		before: "		bubble.sbRests()\n"},
	{file: "runtime/synctest.go", anchor: "			throw(\"time went backwards\")\n",
		instead: "			next = bubble.now\n"},
	{file: "runtime/mgc.go", anchor: "		casgstatus(gp, _Gwaiting, _Gleaked)\n", instead: "		sbLost(gp)\n"},
	{file: "runtime/traceback.go", anchor: "		if !showf(gp) {\n",
		instead: "		if !showf(gp) || gp.sb.hidden {\n"},
	{file: "sync/rwmutex.go", anchor: "		if rw.readerCount.CompareAndSwap(c, c+1) {\n",
		after: "			runtime_seedbedLocked(unsafe.Pointer(rw), 'r')\n"},

	// The whole process can be one bubble. Only finalizers and the delivery of signals are outside of it.
	{file: "runtime/proc.go", anchor: "	// Run the initializing tasks. ", before: "	sbEnclose()\n	sbChooseInitClock()\n"},
	{file: "runtime/synctest.go", anchor: "gp.waitreason.isIdleInSynctest()",
		instead: "bubble.sbDurable(gp.waitreason)", every: true},
	{file: "runtime/chan.go", anchor: "	if b := getg().bubble; b != nil {\n		c.bubble = b\n",
		instead: "	if b := getg().bubble; sbWhole != nil {\n	} else if b != nil {\n		c.bubble = b\n"},
	{file: "runtime/time.go", anchor: "c.bubble", instead: "c.sbBubble()", every: true},
	{file: "runtime/time.go", anchor: "getg().bubble == nil {\n		fatal(\"stop of", before: "sbWhole == nil && "},
	{file: "runtime/traceback.go", anchor: " {\n		print(\", synctest bubble \"", before: " && bubble != sbWhole"},
	{file: "runtime/sigqueue.go", anchor: "func signal_enable(s uint32) {\n", after: aside},
	{file: "runtime/sigqueue.go", anchor: "func signal_disable(s uint32) {\n", after: aside},
	{file: "runtime/sigqueue.go", anchor: "func signal_ignore(s uint32) {\n", after: aside},
	{file: "runtime/sigqueue.go", anchor: "func signalWaitUntilIdle() {\n", after: aside},
	{file: "runtime/debug.go", anchor: "func NumCPU() int {\n",
		after: "	if sbInWhole() {\n		return sbWholeCPUs\n	}\n"},
	{file: "runtime/debug.go", anchor: "func GOMAXPROCS(n int) int {\n",
		after: "	if old := sbWholeProcs; sbInWhole() {\n		if n > 0 {\n			sbWholeProcs = n\n		}\n" +
			"		return old\n	}\n"},

	// Maps hash the identities of pointers, not their addresses.
	{file: "internal/runtime/maps/map.go", anchor: "typ.Hasher(", instead: "seedbedHash(typ, ", every: true},
	{file: "internal/runtime/maps/runtime.go", anchor: "typ.Hasher(", instead: "seedbedHash(typ, ", every: true},
	{file: "internal/runtime/maps/table.go", anchor: "typ.Hasher(", instead: "seedbedHash(typ, ", every: true},
	{file: "internal/runtime/maps/runtime_fast64.go", anchor: "typ.Hasher(", instead: "seedbedHash(typ, ", every: true, until: 26},
	{file: "internal/runtime/maps/runtime_fast64.go", anchor: "	if memHashAESImplemented && UseAeshash {\n", every: true, from: 27,
		instead: "	if seedbedPointers(typ) {\n		hash = seedbedHash(typ, abi.NoEscape(unsafe.Pointer(&key)), m.seed)\n	} else if memHashAESImplemented && UseAeshash {\n"},
	{file: "hash/maphash/maphash_runtime.go", anchor: "	if maps.Use64BitHash {\n		return uint64(hasher(", before: "	hasher = seedbedHasher((*abi.MapType)(unsafe.Pointer(mTyp)).Key)\n", until: 26},
	{file: "hash/maphash/maphash.go", anchor: "	if maps.Use64BitHash {\n		return uint64(hasher(", before: "	hasher = seedbedHasher((*abi.MapType)(unsafe.Pointer(mTyp)).Key)\n", from: 27},
	{file: "internal/sync/hashtriemap.go", anchor: "	ht.keyHash = mapType.Hasher\n", instead: "	ht.keyHash = seedbedHasher(mapType)\n"},
	{file: "runtime/mheap.go", anchor: "	default:\n		throw(\"bad special kind\")\n", before: "	case _KindSpecialSeedbed:\n		sbFreeSpecial(s)\n"},

	// Simulated machines: their system calls, their poller, and the ways in which a program ends.
	{file: "syscall/syscall_linux.go", anchor: "func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {\n",
		after: "	if seedbedSimulates(trap, a1, a2, a3) {\n		return seedbedCall(trap, a1, a2, a3, 0, 0, 0)\n" +
			"	}\n	if seedbedWatches(trap, a1) {\n		return seedbedWatched(trap, a1, a2, a3, 0, 0, 0)\n	}\n"},
	{file: "syscall/syscall_linux.go", anchor: "func Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, " +
		"err Errno) {\n",
		after: "	if seedbedSimulates(trap, a1, a2, a3) {\n" +
			"		return seedbedCall(trap, a1, a2, a3, a4, a5, a6)\n" +
			"	}\n	if seedbedWatches(trap, a1) {\n		return seedbedWatched(trap, a1, a2, a3, a4, a5, a6)\n	}\n"},
	{file: "syscall/syscall_linux.go", anchor: "func RawSyscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {\n",
		after: "	if trap == seedbedSimulation {\n		return seedbedConnect(a1)\n	}\n"},
	{file: "syscall/syscall_linux.go", anchor: "func RawSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 " +
		"uintptr, err Errno) {\n",
		after: "	if seedbedSimulates(trap, a1, a2, a3) {\n" +
			"		return seedbedCall(trap, a1, a2, a3, a4, a5, a6)\n" +
			"	}\n"},
	{file: "syscall/zsyscall_linux_amd64.go", anchor: ":= rawSyscallNoError(", instead: ":= seedbedNoError(", every: true},
	{file: "syscall/zsyscall_linux_arm64.go", anchor: ":= rawSyscallNoError(", instead: ":= seedbedNoError(", every: true},
	{file: "internal/poll/fd_poll_runtime.go", anchor: ":= runtime_pollOpen(", instead: ":= pollOpen("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: "	runtime_pollClose(", instead: "	pollClose("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: "	runtime_pollUnblock(", instead: "	pollUnblock("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: ":= runtime_pollReset(", instead: ":= pollReset("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: ":= runtime_pollWait(", instead: ":= pollWait("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: "	runtime_pollWaitCanceled(", instead: "	pollWaitCanceled("},
	{file: "internal/poll/fd_poll_runtime.go", anchor: "	runtime_pollSetDeadline(", instead: "	pollSetDeadline("},
	{file: "internal/syscall/unix/fcntl_unix.go", anchor: "func Fcntl(fd int, cmd int, arg int) (int, error) {\n",
		after: "	if runtime_seedbedMachine() || runtime_seedbedSimulated(uintptr(fd)) {\n" +
			"		return seedbedFcntl(fd, cmd, arg)\n	}\n"},
	{file: "internal/poll/splice_linux.go", anchor: "func Splice(dst, src *FD, remain int64) (written int64, handled bool, err error) {\n",
		after: "	if runtime_seedbedMachine() || runtime_seedbedWhole() {\n" +
			"		return 0, false, nil // its pipes belong to all kernels\n	}\n"},
	{file: "internal/testlog/log.go", anchor: "func Logger() Interface {\n", after: "	if runtime_seedbedMachine() {\n		return nil // its files don't exist outside\n	}\n"},
	{file: "os/proc.go", anchor: "func Exit(code int) {\n", after: "	runtime_seedbedExit(code)\n"},
	{file: "runtime/runtime.go", anchor: "func syscall_Exit(code int) {\n", after: "	sbProgramEnds(code, nil)\n"},
	{file: "runtime/panic.go", anchor: "	preprintpanics(&p)\n",
		instead: "	ofRuntime := sbOfRuntime(&p)\n	preprintpanics(&p)\n	sbPanicEnds(p.arg, ofRuntime)\n	sbLateEnd()\n"},
	{file: "runtime/panic.go", anchor: "	p.recovered = true\n	return p.arg\n", before: "	sbRecovered(p)\n"},
	{file: "runtime/panic.go", anchor: "func sync_fatal(s string) {\n", after: "	sbFatal(s)\n"},
	{file: "runtime/panic.go", anchor: "func internal_sync_fatal(s string) {\n", after: "	sbFatal(s)\n"},
	{file: "runtime/panic.go", anchor: "func maps_fatal(s string) {\n", after: "	sbFatal(s)\n"},
	{file: "runtime/signal_unix.go", anchor: "		print(\"unexpected fault address \", hex(gp.sigcode1), \"\\n\")\n		throw(\"fault\")\n	case _SIGSEGV:\n", before: "		sbFatal(\"unexpected fault address\")\n"},
	{file: "runtime/signal_unix.go", anchor: "		if inUserArenaChunk(gp.sigcode1) {\n", before: "		sbFatal(\"unexpected fault address\")\n"},
	{file: "runtime/stack.go", anchor: "	if newsize > maxstacksize || newsize > maxstackceiling {",
		instead: "	if !sbGrows(gp, newsize) && (newsize > maxstacksize || newsize > maxstackceiling) {"},
	{file: "runtime/stack.go", anchor: "		if gp.preemptShrink {\n", before: "		sbPreempted(gp)\n"},
	{file: "runtime/mheap.go", anchor: "typ spanAllocType, spanclass spanClass) (s *mspan) {\n", after: "	sbAllocates(npages)\n"},
	{file: "runtime/chan.go", anchor: "		fatal(\"send on synctest", before: "		sbStrayChannel()\n", every: true},
	{file: "runtime/chan.go", anchor: "		fatal(\"receive on synctest", before: "		sbStrayChannel()\n", every: true},
	{file: "runtime/chan.go", anchor: "		fatal(\"close of synctest", before: "		sbStrayChannel()\n"},
	{file: "runtime/select.go", anchor: "				fatal(\"select on synctest", before: "				sbStrayChannel()\n"},
	{file: "os/signal/signal.go", anchor: "func Ignore(sig ...os.Signal) {\n",
		after: "	if runtime_seedbedMachine() {\n		seedbedIgnoreAll(sig)\n		return\n	}\n"},
	{file: "os/signal/signal.go", anchor: "func Ignored(sig os.Signal) bool {\n",
		after: "	if runtime_seedbedMachine() {\n		return seedbedIgnored(sig)\n	}\n"},
	{file: "os/signal/signal.go", anchor: "		panic(\"os/signal: Notify using nil channel\")\n	}\n",
		after: "	if runtime_seedbedMachine() {\n		seedbedNotifyOf(c, sig)\n		return\n	}\n"},
	{file: "os/signal/signal.go", anchor: "func Reset(sig ...os.Signal) {\n",
		after: "	if runtime_seedbedMachine() {\n		seedbedReset(sig)\n		return\n	}\n"},
	{file: "os/signal/signal.go", anchor: "func Stop(c chan<- os.Signal) {\n",
		after: "	if runtime_seedbedMachine() {\n		seedbedStop(c)\n		return\n	}\n"},
	{file: "os/pidfd_linux.go", anchor: "func pidfdWorks() bool {\n",
		after: "	if runtime_seedbedInMachine() {\n		return false // the answer is kept for the whole process\n	}\n"},
	{file: "os/file_unix.go", anchor: "		sigpipe()\n", instead: "		seedbedSigpipe()\n"},
	{file: "runtime/cgocall.go", anchor: "func cgocall(fn, arg unsafe.Pointer) int32 {\n", after: "	sbCallsC()\n"},

	// The system calls of a thread trap while it is in C code, but not while that calls back into Go: see seedbed_cgo.go.txt.
	{file: "runtime/runtime2.go", anchor: "// m is executing a cgo call\n", after: "	sbTraps, sbDispatches bool\n"},
	{file: "runtime/cgocall.go", anchor: "	mp := getg().m\n	mp.ncgocall++\n", before: "	traps := sbWillEnterC()\n"},
	{file: "runtime/cgocall.go", anchor: "	errno := asmcgocall(fn, arg)\n", before: "	mp.sbTraps = traps\n", after: "	mp.sbTraps = false\n"},
	{file: "runtime/cgocall.go", anchor: "	sp := gp.m.g0.sched.sp //", before: "	traps := gp.m.sbTraps\n	gp.m.sbTraps = false\n"},
	{file: "runtime/cgocall.go", anchor: "	gp.m.g0StackAccurate = oldAccurate\n", after: "	gp.m.sbTraps = traps\n"},
	{file: "runtime/cgocall.go", anchor: "	if gp.nocgocallback {\n", after: "		sbCannot(\"makes a system call or a callback, despite #cgo nocallback, in C code\")\n"},
	{file: "runtime/vdso_linux_amd64.go", anchor: "	{\"__vdso_getrandom\"", before: "	{\"__vdso_time\", 0xa33c485, 0x821e8e0d, &sbVdsoTime},\n"},

	{file: "runtime/mheap.go", anchor: "func internal_weak_runtime_registerWeakPointer(p unsafe.Pointer) unsafe.Pointer {\n", after: "	sbKeep(p)\n"},
	{file: "runtime/mfinal.go", anchor: "func SetFinalizer(obj any, finalizer any) {\n", after: "	if sbNoCleanup() {\n		return\n	}\n"},
	{file: "runtime/mcleanup.go", anchor: "func AddCleanup[T, S any](ptr *T, cleanup func(S), arg S) Cleanup {\n", after: "	if sbNoCleanup() {\n		return Cleanup{}\n	}\n"},
	{file: "runtime/debug.go", anchor: "func NumCPU() int {\n", after: "	if sbInMachine() {\n		return 1\n	}\n"},

	// The system calls of machines that bypass syscall.Syscall: in assembly, in the vDSO, on all threads, or in C.
	{file: "runtime/proc.go", anchor: "	gcenable()\n", after: "	sbRedirectAssembly(false)\n"},
	{file: "runtime/signal_unix.go", anchor: "	mp := gsignal.m\n	c := &sigctxt{info, ctxt}\n",
		after: "	if sbTrapped(sig, c, gp) {\n		return\n	}\n"},
	{file: "runtime/signal_amd64.go", anchor: "func (c *sigctxt) pushCall(",
		before: "func (c *sigctxt) sbCall(to, from uintptr, _ int32) { c.pushCall(to, from) }\n\n"},
	{file: "runtime/signal_arm64.go", anchor: "func (c *sigctxt) pushCall(",
		before: "func (c *sigctxt) sbCall(to, from uintptr, frame int32) {\n	if frame > 0 { // else LR is not saved\n" +
			"		c.set_lr(uint64(from))\n	}\n	c.set_pc(uint64(to))\n}\n\n"},
	{file: "runtime/stkframe.go", anchor: "	targetpc := frame.continpc\n",
		before: "	if sbAfterTrap(frame) {\n		return\n	}\n"},
	onMachine("runtime/vgetrandom_linux.go", "vgetrandom(p []byte, flags uint32) (ret int, supported bool)",
		"return -1, false"),
	{file: "syscall/syscall_linux_amd64.go", anchor: "func Gettimeofday(tv *Timeval) (err error) {\n",
		after: "	if runtime_seedbedMachine() {\n		seedbedTimeOfDay(tv)\n		return nil\n	}\n"},
	{file: "syscall/syscall_linux_amd64.go", anchor: "	errno := gettimeofday(&tv)\n	if errno != 0 {\n		return 0, errno\n",
		instead: "	if err := Gettimeofday(&tv); err != nil {\n		return 0, err\n"},
	{file: "syscall/syscall_linux.go",
		anchor: "func AllThreadsSyscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {\n",
		after:  "	if runtime_seedbedMachine() {\n		return seedbedCall(trap, a1, a2, a3, 0, 0, 0)\n	}\n"},
	{file: "syscall/syscall_linux.go",
		anchor: "func AllThreadsSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {\n",
		after:  "	if runtime_seedbedMachine() {\n		return seedbedCall(trap, a1, a2, a3, a4, a5, a6)\n	}\n"},
	{file: "syscall/syscall_linux.go", anchor: "id == nil {\n		if _, _, e1 := AllThreadsSyscall(", every: true,
		instead: "id == nil || runtime_seedbedMachine() {\n		if _, _, e1 := AllThreadsSyscall("},
	{file: "syscall/syscall_linux.go", anchor: "cgo_libc_setgroups == nil", every: true,
		after: " || runtime_seedbedMachine()"},

	// A machine has its own time zone, and does not know where Go is installed.
	{file: "time/zoneinfo.go", anchor: "		localOnce.Do(initLocal)\n",
		before: "		if own := seedbedLocal(); own != nil {\n			return own\n		}\n"},
	{file: "time/time.go", anchor: ", Local}\n", instead: ", seedbedReadLocal()}\n", every: true},
	{file: "time/zoneinfo_unix.go", anchor: "func initLocal() {\n",
		instead: "func seedbedLoadLocal() (localLoc Location) {\n"},
	{file: "time/zoneinfo_unix.go", anchor: "	localLoc.name = \"UTC\"\n", after: "	return\n"},
	{file: "time/zoneinfo.go", instead: "	zoneinfo := seedbedZoneinfo()\n",
		anchor: "	zoneinfoOnce.Do(func() {\n		env, _ := syscall.Getenv(\"ZONEINFO\")\n		zoneinfo = &env\n	})\n"},
	{file: "time/zoneinfo_goroot.go", anchor: "	if goroot == \"\" {\n",
		before: "	if runtime_seedbedZone() != nil {\n		goroot = \"/usr/local/go\"\n	}\n"},

	// A machine has its own statistics, goroutine numbers and settings of the runtime.
	onMachine("runtime/debug.go", "GOMAXPROCS(n int) int", "return int(sbSetting(sbProcs, int64(n), n > 0))"),
	onMachine("runtime/debug.go", "SetDefaultGOMAXPROCS()", "sbSetting(sbProcs, 1, true); return"),
	onMachine("runtime/debug.go", "NumCgoCall() int64", "return 0"),
	onMachine("runtime/debug.go", "NumGoroutine() int", "return sbViewed().goroutines"),
	onMachine("runtime/mstats.go", "ReadMemStats(m *MemStats)", "sbMemStats(m); return"),
	onMachine("runtime/mstats.go", "readGCStats(pauses *[]uint64)", "sbGCStats(pauses); return"),
	onMachine("runtime/metrics.go", "readMetrics(samplesp unsafe.Pointer, len int, cap int)",
		"sbMetrics(samplesp, len); return"),
	onMachine("runtime/mgc.go", "GC()", "sbCollect(); return"),
	onMachine("runtime/mgc.go", "goroutineLeakGC()", "return"),
	onMachine("runtime/mheap.go", "runtime_debug_freeOSMemory()", "sbCollect(); return"),
	onMachine("runtime/mgcpacer.go", "setGCPercent(in int32) (out int32)",
		"return int32(sbSetting(sbGCPercent, int64(max(in, -1)), true))"),
	onMachine("runtime/mgcpacer.go", "setMemoryLimit(in int64) (out int64)",
		"return sbSetting(sbMemoryLimit, in, in >= 0)"),
	onMachine("runtime/proc.go", "setMaxThreads(in int) (out int)",
		"return int(sbSetting(sbMaxThreads, int64(in), true))"),
	onMachine("runtime/proc.go", "goroutineleakcount() int", "return 0"),
	onMachine("runtime/rdebug.go", "setMaxStack(in int) (out int)", "return int(sbSetting(sbMaxStack, int64(in), true))"),
	onMachine("runtime/runtime.go", "setCrashFD(fd uintptr) uintptr",
		"return uintptr(sbSetting(sbCrashOutput, int64(fd), true))"),
	onMachine("runtime/runtime1.go", "setTraceback(level string)", "return"),
	onMachine("runtime/heapdump.go", "runtime_debug_WriteHeapDump(fd uintptr)", `sbCannot("writes a heap dump")`),
	onMachine("runtime/trace.go", "StartTrace() error", `return errorString("a simulated machine can't be traced")`),
	onMachine("runtime/cpuprof.go", "SetCPUProfileRate(hz int)", "return"),
	onMachine("runtime/cpuprof.go", "pprof_cyclesPerSecond() int64", "return 1e9"),
	onMachine("runtime/mprof.go", "SetBlockProfileRate(rate int)", "return"),
	onMachine("runtime/mprof.go", "SetMutexProfileFraction(rate int) int",
		"return int(sbSetting(sbMutexFraction, int64(rate), rate >= 0))"),
	onMachine("runtime/mprof.go", "copyFn func(profilerecord.MemProfileRecord)) (n int, ok bool)", "return 0, true"),
	{file: "runtime/mprof.go", anchor: "copyFn func(profilerecord.BlockProfileRecord)) (n int, ok bool) {\n", every: true,
		after: "	if sbInMachine() {\n		return 0, true\n	}\n"},
	onMachine("runtime/mprof.go", "copyFn func(profilerecord.StackRecord)) (n int, ok bool)",
		"return sbThreadProfile(size, copyFn)"),
	{file: "runtime/mprof.go", anchor: "	return goroutineProfileWithLabelsConcurrent(p, labels)\n",
		before: "	if sbInMachine() {\n		return sbGoroutineProfile(p, labels)\n	}\n"},
	{file: "runtime/pprof/pprof.go", anchor: "func StartCPUProfile(w io.Writer) error {\n",
		after: "	if runtime_seedbedMachine() {\n		return fmt.Errorf(\"a simulated machine has no CPU profile\")\n	}\n"},
	{file: "runtime/pprof/pprof.go", anchor: "func StopCPUProfile() {\n",
		before: "//go:linkname runtime_seedbedMachine\nfunc runtime_seedbedMachine() bool\n\n",
		after:  "	if runtime_seedbedMachine() {\n		return\n	}\n"},
	{file: "runtime/proc.go", anchor: "func gdestroy(gp *g) {\n", after: "	sbDepart(gp)\n"},
	{file: "runtime/traceback.go", anchor: "func goroutineheader(gp *g) {\n",
		after: "	if sbPrintsStack() {\n		sbPrintHeader(gp)\n		return\n	}\n"},
	{file: "runtime/traceback.go", anchor: "func tracebackothers(me *g) {\n",
		after: "	if sbPrintsStack() {\n		sbPrintOthers(me)\n		return\n	}\n"},
	{file: "runtime/traceback.go", anchor: "printcreatedby1(f, pc, gp.parentGoid)",
		instead: "printcreatedby1(f, pc, sbParent(gp))"},
	{file: "runtime/traceback.go", anchor: "func printArgs(f funcInfo, argp unsafe.Pointer, pc uintptr) {\n",
		after: "	if sbPrintsStack() {\n		print(\"...\") // addresses differ from run to run\n		return\n	}\n"},

	// A child process of a simulation initializes its packages in a machine. Nothing in it needs the monitor thread, which
	// would wake up all the time while the process waits.
	{file: "runtime/proc.go", anchor: "	// Run the initializing tasks. ", before: "	if sbIsChild() {\n		sbChildMain()\n	}\n\n"},
	{file: "runtime/proc.go", anchor: "	if haveSysmon {\n		systemstack(", instead: "	if haveSysmon && !sbIsChild() {\n		systemstack("},
	{file: "runtime/write_err.go", anchor: "	if len(b) > 0 {\n", instead: "	if len(b) > 0 && !sbPrint(&b[0], int32(len(b))) {\n"},

	// Its coverage does not go to its simulated disk. The parent collects it, and go test adds it to the test's.
	{file: "internal/coverage/cfile/hooks.go", anchor: "func InitHook(istest bool) {\n",
		after: "	if runtime_seedbedMachine() {\n		return\n	}\n"},
	{file: "internal/coverage/cfile/testsupport.go", anchor: "	metafilespath := ",
		before: "	if selpkgs, err = ts.seedbedPrograms(dir, cpkg, selpkgs, importpaths); err != nil {\n		return err\n	}\n"},

	// A machine uses copies of the channels, timers and semaphores of package variables.
	{file: "runtime/chan.go", anchor: "	elemsize uint16\n", after: "	sb       uint8\n"},
	{file: "runtime/chan.go", anchor: "		c.bubble = b\n	}", after: " else {\n		sbMark(unsafe.Pointer(c), sbIsChannel)\n	}"},
	{file: "runtime/chan.go", anchor: "block bool, callerpc uintptr) bool {\n", after: "	c = c.sbOwn(sbSends)\n"},
	{file: "runtime/chan.go", anchor: "block bool) (selected, received bool) {\n", after: "	c = c.sbOwn(sbReceives)\n"},
	{file: "runtime/chan.go", anchor: "func closechan(c *hchan) {\n	sbPoint()\n", after: "	c = c.sbOwn(sbSends)\n"},
	{file: "runtime/chan.go", anchor: "func chanlen(c *hchan) int {\n", after: "	c = c.sbOwn(0)\n"},
	{file: "runtime/select.go", anchor: "		if cas.c.bubble != nil {\n",
		before: "		if i < nsends {\n			cas.c = cas.c.sbOwn(sbSends)\n" +
			"		} else {\n			cas.c = cas.c.sbOwn(sbReceives)\n		}\n"},
	{file: "runtime/time.go", anchor: "	isChan ",
		before: "	sbAfter int64 // for how long it was set: 0 if it is stopped, -1 if unknown\n	sbCopied bool\n"},
	{file: "runtime/time.go", anchor: "	t.modify(when, period, f, arg, 0)\n", before: "	when = t.sbSet(when, period)\n"},
	{file: "runtime/time.go", anchor: "func stopTimer(t *timeTimer) bool {\n",
		after: "	if t.bubble.sbKilled() {\n		return false\n	}\n	t = t.sbOwn()\n	t.sbAfter = 0\n"},
	{file: "runtime/time.go", anchor: "func resetTimer(t *timeTimer, when, period int64) bool {\n",
		after: "	t = t.sbOwn()\n	when = t.sbSet(when, period)\n"},
	{file: "runtime/time.go", anchor: "		fatal(\"synctest timer accessed", before: "		sbStrayChannel()\n", every: true},
	{file: "runtime/sema.go", anchor: "semacquire1(addr, lifo,", every: true,
		instead: "semacquire1(sbSemaphore(addr, sbWaits), lifo,"},
	{file: "runtime/sema.go", anchor: "semacquire1(addr, false, semaBlockProfile,", every: true,
		instead: "semacquire1(sbSemaphore(addr, sbAlters), false, semaBlockProfile,"},
	{file: "runtime/sema.go", anchor: "semrelease1(addr, handoff,", every: true,
		instead: "semrelease1(sbSemaphore(addr, sbAlters), handoff,"},
	{file: "runtime/sema.go", anchor: "func poll_runtime_Semrelease(addr *uint32) {\n",
		after: "	addr = sbSemaphore(addr, sbAlters)\n"},
	{file: "runtime/sema.go", anchor: "func notifyListAdd(l *notifyList) uint32 {\n", after: usesCond},
	{file: "runtime/sema.go", anchor: "func notifyListNotifyAll(l *notifyList) {\n", after: usesCond},
	{file: "runtime/sema.go", anchor: "func notifyListNotifyOne(l *notifyList) {\n", after: usesCond},

	// Outside of bubbles, small objects don't share a block. If package variables led to one, all would be exchanged.
	// Nor do they in the bubble of a process: a neighbor would keep a mutex reachable, and so hide a deadlock.
	{file: "runtime/malloc.go", anchor: "c.tiny != 0 {", instead: "c.tiny != 0 && sbSharesBlocks() {"},
	{file: "runtime/malloc.go", anchor: "|| c.tiny == 0)", after: " && sbSharesBlocks()"},
	{file: "runtime/malloc_generated.go", anchor: "c.tiny != 0 {", every: true,
		instead: "c.tiny != 0 && sbSharesBlocks() {"},
	{file: "runtime/malloc_generated.go", anchor: "|| c.tiny == 0)", after: " && sbSharesBlocks()", every: true},

	// Machines and the test can share wait groups, conditions and mutexes that are not in package variables. The
	// simulation unlocks those of a machine that crashes.
	{file: "runtime/synctest.go", anchor: "func synctest_associate(p unsafe.Pointer) int {\n",
		after: "	if sbInMachine() || sbWhole != nil {\n		return bubbleAssocUnbubbled\n	}\n"},
	{file: "runtime/sema.go", anchor: "getg().bubble != s.g.bubble",
		after: " && !s.g.bubble.sb.machine.on && sbWhole == nil", every: true},
	{file: "sync/mutex.go", anchor: "	m.mu.Lock()\n", after: "	m.seedbedLocked(true)\n"},
	{file: "sync/mutex.go", anchor: "m.mu.TryLock()\n", instead: "m.seedbedLocked(m.mu.TryLock())\n"},
	{file: "sync/mutex.go", anchor: "	m.mu.Unlock()\n", before: "	m.seedbedUnlocks()\n"},
	{file: "sync/rwmutex.go", anchor: "RWMutexR(&rw.readerSem, false, 0)\n	}\n",
		after: "	runtime_seedbedLocked(unsafe.Pointer(rw), 'r')\n"},
	{file: "sync/rwmutex.go", anchor: "RWMutex(&rw.writerSem, false, 0)\n	}\n",
		after: "	runtime_seedbedLocked(unsafe.Pointer(rw), 'w')\n"},
	{file: "sync/rwmutex.go", anchor: "func (rw *RWMutex) RUnlock() {\n",
		after: "	runtime_seedbedUnlocks(unsafe.Pointer(rw), 'r')\n"},
	{file: "sync/rwmutex.go", anchor: "func (rw *RWMutex) Unlock() {\n",
		after: "	runtime_seedbedUnlocks(unsafe.Pointer(rw), 'w')\n"},

	// What the process has besides machines: goroutines, which wait while one runs, files, mappings, its environment,
	// and tests.
	{file: "runtime/proc.go", anchor: "	if sched.disable.user && !schedEnabled(gp) {\n		// Scheduling of this goroutine",
		before: "	if gp.sb.other.is && gp.sbHeld(true) {\n		goto top\n	}\n"},
	{file: "runtime/proc.go", anchor: "	passes := bubble != nil", before: "	rests := gp.sbParks()\n"},
	{file: "runtime/proc.go", anchor: "			execute(gp, true) // Schedule it back",
		before: "			gp.sb.other.awake = gp.sb.other.awake || rests\n"},
	{file: "runtime/proc.go", anchor: "	schedule()\n}\n\nfunc goschedImpl",
		before: "	if rests {\n		sbOthers.awake.Add(-1)\n	}\n"},
	{file: "runtime/proc.go", anchor: "	gp.sb = sbG{}\n", before: "	gp.sb.other.rest()\n"},
	{file: "syscall/syscall_linux.go", anchor: "	runtime_entersyscall()\n", every: true,
		before: "	if trap == SYS_MUNMAP && seedbedStaysMapped(a1, a2) {\n		return\n	}\n	runtime_seedbedLeaves()\n"},
	{file: "syscall/syscall_linux.go", anchor: "	runtime_exitsyscall()\n", every: true,
		after: "	seedbedReturned(trap, a1, a2, a3, r1, err)\n"},
	{file: "runtime/signal_unix.go", anchor: "		sbFatal(\"unexpected fault address\")\n		if inUserArenaChunk",
		before: "		sbAsk(gp.sigcode1, sbFaults)\n"},
	{file: "internal/poll/fd_unix.go", anchor: "	fdmu fdMutex\n", after: "	seedbedOwner uint64\n"},
	{file: "internal/poll/fd_unix.go", anchor: "	fd.SysFile.init()\n",
		after: "	if fd.Sysfd > 2 {\n		fd.seedbedOwner = runtime_seedbedOwner()\n	}\n"},
	{file: "internal/poll/fd_unix.go", anchor: "func (fd *FD) Close() error {\n",
		after: "	if fd.seedbedLeftOver() {\n		return nil\n	}\n	fd.seedbedCheck()\n"},
	{file: "internal/poll/fd_mutex.go", anchor: "func (fd *FD) incref() error {\n", after: "	fd.seedbedCheck()\n"},
	{file: "internal/poll/fd_mutex.go", anchor: "Lock() error {\n", after: "	fd.seedbedCheck()\n", every: true},
	{file: "runtime/runtime.go", anchor: "	setenv_c(key, value)\n", before: ownEnvironment},
	{file: "runtime/runtime.go", anchor: "	unsetenv_c(key)\n", before: ownEnvironment},
	{file: "runtime/runtime_clearenv.go", anchor: "	clearenv_c()\n", before: "	const key = \"\"\n" + ownEnvironment},
	{file: "testing/testing.go", anchor: "func tRunner(t *T, fn func(t *T)) {\n", after: "	t.seedbedMark()\n"},
	{file: "testing/benchmark.go", anchor: "func (b *B) runN(n int) {\n", after: "	b.seedbedMark()\n"},

	// Machines share the contexts of the test. When it cancels them, or runs its cleanups, the machines are gone.
	{file: "context/context.go", anchor: "	mu       sync.Mutex ", before: "	seedbedMaker seedbedMachine\n"},
	{file: "context/context.go", anchor: "	c.Context = parent\n", after: "	c.seedbedMaker = runtime_seedbedMachine()\n"},
	{file: "context/context.go", anchor: "		d = make(chan struct{})\n", instead: "		d = c.seedbedChannel()\n"},
	{file: "context/context.go", anchor: "		go a.f()\n",
		before: "		if runtime_seedbedKilled(a.seedbedMaker) {\n			return\n		}\n"},
	{file: "runtime/chan.go", anchor: "		panic(plainError(\"close of nil channel\"))\n	}\n",
		after: "	if c.bubble.sbKilled() {\n		c.bubble = nil // nobody waits at it\n	}\n"},

	// What packages read while they are initialized comes from the real computer, whatever a machine is given later.
	{file: "syscall/env_unix.go", anchor: "func Getenv(key string) (value string, found bool) {\n",
		after: "	if runtime_seedbedInitializes() {\n		defer seedbedNoteVariable(key, &value)\n	}\n"},
	{file: "syscall/env_unix.go", anchor: "func Environ() []string {\n",
		after: "	if runtime_seedbedInitializes() {\n		runtime_seedbedNoteRead('e', \"\", envs)\n	}\n"},
	{file: "internal/testlog/log.go", anchor: "func Open(name string) {\n", after: "	runtime_seedbedOpens(name)\n"},

	// While packages are initialized, the time is that at which bubbles begin. What they keep of it
	// is the same in every process. Tests that run as with go test have the real time.
	{file: "runtime/time.go", anchor: "	return time_now()\n}\n", before: "	if sbClockStands() {\n		return 946684800, 0, 2\n	}\n"},
	{file: "runtime/time.go", anchor: "	return nanotime()\n}\n\n//go:linkname time_runtimeIsBubbled", before: "	if sbClockStands() {\n		return 2\n	}\n"},
}
