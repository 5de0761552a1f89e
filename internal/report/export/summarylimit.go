package export

import (
	"slices"
	"strings"
)

// GitHub drops the whole summary of a step if it has more than 1 MiB. Many tests append to it, and none knows what will
// follow. So the less a section matters, the sooner it stops being added.
const (
	roomForPasses  = 512 << 10
	roomForReports = 768 << 10
	roomForBriefs  = 1000 << 10 // the rest is for processes that append at the same moment

	largestSection = 128 << 10
)

// The notes that stand for the sections which are left out. A file gets each only once.
const (
	passesLeftOut   = "Further tests that pass are left out, since GitHub shows no summary of more than 1 MiB.\n\n"
	failuresLeftOut = "**More tests fail.** They are left out, since GitHub shows no summary of more than 1 MiB: see the log.\n\n"
)

// After returns the Markdown that may be appended to the sections in a file: the whole summary, a brief form of it, a
// note that it is left out, or nothing. Contents returns those of the file, and is called only if that is nearly full.
func (s *Summary) After(size int64, contents func() string) string {
	fails := s.Failed || len(s.Failures)+len(s.Errors) > 0
	roomForWhole, roomForBrief, note := int64(roomForPasses), int64(roomForPasses), passesLeftOut
	if fails {
		roomForWhole, roomForBrief, note = roomForReports, roomForBriefs, failuresLeftOut
	}
	whole := s.Markdown()
	if len(whole) <= largestSection && size+int64(len(whole)) <= roomForWhole {
		return whole
	}
	brief := s.brief().Markdown()
	if len(brief) <= largestSection && size+int64(len(brief)) <= roomForBrief {
		return brief
	}
	if strings.Contains(contents(), note) {
		return ""
	}
	return note
}

// brief returns the summary without its reports.
func (s *Summary) brief() *Summary {
	const note = "This section is shortened, since GitHub shows no summary of more than 1 MiB. The log has the rest."
	b := &Summary{Test: s.Test, Verdict: s.Verdict, Notes: slices.Concat([]string{note}, s.Notes), Errors: s.Errors}
	for _, f := range s.Failures {
		f.Report = ""
		b.Failures = append(b.Failures, f)
	}
	return b
}
