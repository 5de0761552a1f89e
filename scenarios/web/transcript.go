package web

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// A control that fails may have met a bug that needs no fault. It has no report, so it keeps its calls, and shows those that
// its accusation rests on.

// A transcribed is a call of a control with its answer.
type transcribed struct {
	at    time.Duration
	what  string // as in the history
	thing Thing
	reply reply
}

func (s *session) transcribe(what string, t Thing, r *reply) {
	if s.original != nil {
		s.calls = append(s.calls, transcribed{s.world.Now(), what, t, *r})
	}
}

// transcript returns the changes of the thing that the control has accused the service about, and the last look for it.
func (l *workload) transcript() string {
	var lines []string
	previous := -1
	for _, i := range l.tellingCalls() {
		if i > previous+1 {
			lines = append(lines, "("+prose.Count(i-previous-1, "other call")+")")
		}
		lines = append(lines, l.calls[i].describe(l.accusation.about))
		previous = i
	}
	return "The requests of the run without faults:\n    " + strings.Join(lines, "\n    ")
}

// tellingCalls returns the indexes of those calls, in order.
func (l *workload) tellingCalls() (indexes []int) {
	const mostChanges, mostPages, lastCalls = 4, 12, 6
	last := len(l.calls) - 1
	thing := l.accusation.thing
	if thing == nil {
		for i := max(last-lastCalls+1, 0); i <= last; i++ {
			indexes = append(indexes, i)
		}
		return indexes
	}

	for i, c := range l.calls {
		isChange := !c.isLook() && c.thing.Name != "" && strings.Contains(thing.Name, c.thing.Name) // or that of its batch
		if isChange && len(indexes) < mostChanges {
			indexes = append(indexes, i)
		}
	}
	// The last look is all pages of a list, or the reads of the things of a batch.
	first := last
	for first > 0 && l.calls[first].thing.page != nil && l.calls[first].thing.page.number > 1 {
		first--
	}
	if l.Read != nil {
		first = max(last-max(len(thing.members), 1)+1, 0)
	}
	for i := first; i <= min(last, first+mostPages-1); i++ {
		indexes = append(indexes, i)
	}
	slices.Sort(indexes)
	return slices.Compact(indexes)
}

func (c *transcribed) isLook() bool { return c.what == "list" || strings.HasPrefix(c.what, "read ") }

// describe returns a line such as "1.2s  GET /notes/1 -> 200 OK `text`". Of a long answer, it has the last place with a name.
func (c *transcribed) describe(name string) string {
	const longestAnswer = 300
	r := &c.reply
	request := cmp.Or(strings.Join(strings.Fields(r.request), " "), c.what)
	var answer []string
	if r.status != 0 && r.err == nil {
		answer = append(answer, fmt.Sprint(r.status, " ", http.StatusText(r.status)))
	}
	switch {
	case r.err != nil:
		answer = append(answer, strings.TrimPrefix(r.err.Error(), r.methodAndPath()+": "))
	case strings.TrimSpace(r.text) != "":
		text := abbreviate(redact.Text(r.text))
		from := strings.LastIndex(text, name) - longestAnswer/2
		if name != "" && from > 0 && len(text) > longestAnswer {
			answer = append(answer, "...")
			text = strings.ToValidUTF8(text[from:], "")
		}
		answer = append(answer, excerptUpTo(text, longestAnswer))
	}
	line := fmt.Sprintf("%v  %s -> %s", c.at.Round(time.Millisecond), prose.Shorten(request), strings.Join(answer, " "))
	return abbreviate(line)
}

// methodAndPath returns the words with which the error of a status begins.
func (r *reply) methodAndPath() string {
	if r.url == nil {
		return ""
	}
	method, _, _ := strings.Cut(r.request, " ")
	return method + " " + r.url.Path
}
