//go:build linux && (amd64 || arm64)

package host

import (
	"cmp"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/realcode/child"
)

// How much a report says about the goroutines of one server.
const (
	mostHolders      = 3
	mostBlockedLines = 3 // of one stack
)

func (p *inProcess) describeGoroutines() []life.Wait {
	var all []child.Goroutine
	for _, blocked := range p.goroutines.Blocked() {
		g := child.Goroutine{Number: blocked.Number, Reason: blocked.Reason, Stack: callstack.Frames(blocked.Stack)}
		for _, h := range blocked.Holders {
			g.Holders = append(g.Holders, child.Holder{Number: h.Number, Ended: h.Ended, Stack: callstack.Frames(h.Stack)})
		}
		all = append(all, g)
	}
	return describeBlocked(all)
}

func (p *inChild) describeGoroutines() []life.Wait {
	if p.binary.Native != nil {
		return nil
	}
	return describeBlocked(p.life.Goroutines()) //seedbed:allow asking the child process changes nothing outside
}

// A suspicion says how likely a wait is the reason that a server makes no progress. The most likely comes first.
type suspicion int

const (
	holdsWantedMutex suspicion = iota
	wantsMutex
	owesAnswer // it handles a request
	waitsForGoroutine
	waitsForOutside // for a time, the network or the disk
)

// A blockedGroup is goroutines of which a report would say the same.
type blockedGroup struct {
	suspicion suspicion
	wait      string   // such as "for a mutex in store.Put (store.go:20 < api.go:51)"
	holders   []string // a line for each
	size      int
}

// describeBlocked returns the places at which goroutines wait, the most suspicious first.
func describeBlocked(all []child.Goroutine) (waits []life.Wait) {
	groups := groupBlocked(all)
	slices.SortStableFunc(groups, func(a, b *blockedGroup) int { return cmp.Compare(a.suspicion, b.suspicion) })
	for _, group := range groups {
		waits = append(waits, life.Wait{
			Text:       strings.Join(append([]string{group.wait}, group.holders...), "\n"),
			Goroutines: group.size, Rank: int(group.suspicion), Suspect: group.suspicion <= owesAnswer,
		})
	}
	return waits
}

// groupBlocked leaves out the goroutines that are merely idle, and groups the others.
func groupBlocked(all []child.Goroutine) (groups []*blockedGroup) {
	byNumber, holding := make(map[uint64]*child.Goroutine), make(map[uint64]bool)
	for i, g := range all {
		byNumber[g.Number] = &all[i]
		for _, h := range g.Holders {
			holding[h.Number] = true
		}
	}
	ofConnections := connectionFunctions(all)
	byText := make(map[string]*blockedGroup)
	for _, g := range all {
		_, level := waitOf(&g)
		if handlesRequest(&g) || level == waitsForGoroutine && servesConnection(&g, ofConnections) {
			level = min(level, owesAnswer)
		}
		if holding[g.Number] {
			level = holdsWantedMutex
		}
		if level > wantsMutex && isIdle(&g) {
			continue
		}
		group := &blockedGroup{suspicion: level, wait: describeWait(&g), holders: describeHolders(&g, byNumber)}
		text := fmt.Sprint(group.wait, group.holders)
		if byText[text] == nil {
			byText[text] = group
			groups = append(groups, group)
		}
		byText[text].size++
		byText[text].suspicion = min(byText[text].suspicion, level)
	}
	return groups
}

// isIdle reports whether a goroutine runs only the code of libraries, or waits for the next connection.
func isIdle(g *child.Goroutine) bool {
	users, _ := framesByOwner(g.Stack, callstack.Library(g.Stack))
	return len(users) == 0 || g.Reason == "IO wait" && hasFunction(g.Stack, "internal/poll.(*FD).Accept")
}

// handlers are the functions with which common servers call the code for a request.
var handlers = []string{
	"net/http.serverHandler.ServeHTTP", "net/rpc.(*service).call", "google.golang.org/grpc.(*Server).processUnaryRPC",
}

func handlesRequest(g *child.Goroutine) bool {
	return slices.ContainsFunc(handlers, func(name string) bool { return hasFunction(g.Stack, name) })
}

// connectionFunctions returns the user's functions that accept connections of TCP, and those with which a goroutine begins
// that reads one.
func connectionFunctions(all []child.Goroutine) (names []string) {
	for _, g := range all {
		users, _ := framesByOwner(g.Stack, callstack.Library(g.Stack))
		switch {
		case len(users) == 0, hasFunction(g.Stack, "net/http.(*Server).Serve"): // whose handlers are known
		case hasFunction(g.Stack, "net.(*TCPListener).Accept"):
			names = append(names, users[0].Function)
		case hasFunction(g.Stack, "net.(*conn).Read"):
			names = append(names, users[len(users)-1].Function)
		}
	}
	return names
}

// servesConnection reports whether a goroutine has begun in one of these functions, or in a literal inside one. A server with
// its own protocol has no other sign of a handler.
func servesConnection(g *child.Goroutine, functions []string) bool {
	users, _ := framesByOwner(g.Stack, callstack.Library(g.Stack))
	return len(users) > 0 && slices.ContainsFunc(functions, func(name string) bool {
		return strings.HasPrefix(users[len(users)-1].Function+".", name+".")
	})
}

func hasFunction(stack []runtime.Frame, name string) bool {
	return slices.ContainsFunc(stack, func(f runtime.Frame) bool { return f.Function == name })
}

// waitOf returns what a goroutine waits for, as words that follow "waits".
func waitOf(g *child.Goroutine) (words string, level suspicion) {
	reason := strings.TrimSuffix(g.Reason, " (durable)")
	switch {
	case reason == "sync.Mutex.Lock", reason == "sync.RWMutex.Lock":
		return "for a mutex", wantsMutex
	case reason == "sync.RWMutex.RLock":
		return "for a read lock", wantsMutex
	case hasFunction(g.Stack, "runtime.sbSpin"):
		return "actively, in a busy loop", waitsForGoroutine
	case reason == "chan send":
		return "to send on a channel", waitsForGoroutine
	case reason == "chan receive":
		return "to receive from a channel", waitsForGoroutine
	case strings.HasSuffix(reason, "(nil chan)"):
		return "forever on a nil channel", waitsForGoroutine
	case reason == "select":
		return "at a select", waitsForGoroutine
	case reason == "select (no cases)":
		return "forever at an empty select", waitsForOutside // as a main function that has nothing more to do
	case reason == "sync.WaitGroup.Wait":
		return "for a sync.WaitGroup", waitsForGoroutine
	case reason == "sync.Cond.Wait":
		return "for a sync.Cond", waitsForGoroutine
	case hasFunction(g.Stack, "time.Sleep"):
		return "for time.Sleep to end", waitsForOutside
	case reason == "IO wait":
		return "for I/O", waitsForOutside
	case reason == "sleep": // for a slow disk, or in a pause that the simulation makes
		return "for a call to return", waitsForOutside
	}
	return "for " + reason, waitsForOutside
}

func describeWait(g *child.Goroutine) string {
	words, _ := waitOf(g)
	return words + placeOf(g.Stack, callstack.Library(g.Stack))
}

// describeHolders returns a line for each goroutine that holds the mutex for which one waits.
func describeHolders(waiter *child.Goroutine, byNumber map[uint64]*child.Goroutine) (lines []string) {
	// The calls that have locked a mutex may be too few to show where the standard library is.
	library := callstack.Library(waiter.Stack)
	for _, h := range waiter.Holders {
		var who string
		switch {
		case h.Number == waiter.Number && isSameCall(h.Stack, waiter.Stack, library):
			// A server handles all requests of one connection in one goroutine, so this is no recursion.
			who = "the same goroutine, in an earlier call or iteration that has not unlocked it"
		case h.Number == waiter.Number:
			who = "the same goroutine"
		case h.Ended:
			who = "a goroutine that has ended"
		case byNumber[h.Number] != nil:
			who = "a goroutine that now waits " + describeWait(byNumber[h.Number])
		default:
			who = "a goroutine that is running"
		}
		line := "the mutex was locked" + lineOfLock(h.Stack, library) + " by " + who
		if !slices.Contains(lines, line) && len(lines) < mostHolders {
			lines = append(lines, line)
		}
	}
	return lines
}

// isSameCall reports whether a goroutine waits in the very line, and below the same callers, with which it has locked a mutex.
// The stack of the lock has only the innermost calls.
func isSameCall(locked, waiting []runtime.Frame, library string) bool {
	fromCaller := func(stack []runtime.Frame) []runtime.Frame {
		for len(stack) > 0 && callstack.InLibrary(stack[0].File, library) {
			stack = stack[1:]
		}
		// Only the stack of a lock has the wrappers of methods.
		return slices.DeleteFunc(slices.Clone(stack), func(f runtime.Frame) bool { return f.File == "<autogenerated>" })
	}
	locked, waiting = fromCaller(locked), fromCaller(waiting)
	isSame := func(a, b runtime.Frame) bool { return a.Function == b.Function && a.Line == b.Line }
	return len(locked) > 1 && len(waiting) >= len(locked) && slices.EqualFunc(locked, waiting[:len(locked)], isSame)
}

// lineOfLock returns words such as " at store.go:20", or "" if only the standard library is in the stack.
func lineOfLock(stack []runtime.Frame, library string) string {
	users, modules := framesByOwner(stack, library)
	frames := slices.Concat(users, modules)
	if len(frames) == 0 {
		return ""
	}
	return " at " + lineOf(frames[0])
}

// placeOf returns words such as " in store.Put (store.go:20 < api.go:51)". They name the code of a library only if the
// stack has none of the user's.
func placeOf(stack []runtime.Frame, library string) string {
	frames, modules := framesByOwner(stack, library)
	if len(frames) == 0 {
		frames = modules
	}
	if len(frames) == 0 {
		return " in the standard library"
	}
	var lines []string
	for _, f := range frames[:min(len(frames), mostBlockedLines)] {
		lines = append(lines, lineOf(f))
	}
	return fmt.Sprintf(" in %s (%s)", callstack.ShortName(frames[0].Function), strings.Join(lines, " < "))
}

func lineOf(f runtime.Frame) string { return fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line) }

// framesByOwner returns the frames of the user's code, and those of the modules on which it depends. Neither has the
// standard library or the simulation.
func framesByOwner(stack []runtime.Frame, library string) (users, modules []runtime.Frame) {
	for _, f := range stack {
		switch {
		case f.Function == "" || f.File == "<autogenerated>" || callstack.InLibrary(f.File, library):
		case callstack.IsSeedbed(f):
		case strings.Contains(f.File, "@v") || strings.Contains(f.File, "/vendor/"):
			modules = append(modules, f)
		default:
			users = append(users, f)
		}
	}
	return users, modules
}
