// Package feature names what the search has learned to do over its versions. A saved run must stay the run that it was,
// so it lacks the features that came after it. Code asks for a feature by its name, and only this package knows the
// numbers of the versions.
package feature

// A Set is any number of features.
type Set uint16

// The features.
const (
	Reactions         Set = 1 << iota // faults react to rare events
	SetupStyles                       // machines get outages, long values, and the styles for their disks
	AmbiguousStatuses                 // an outside API may answer 500, 502 or 504
	Envelopes                         // faults tell apart the kinds of message inside one type
	TimerStyles                       // the faults of nodes take their lengths from the timers of the nodes
	TornSweeps                        // a sweep follows a torn write with a second crash
	ServiceStyles                     // services get the styles for their workers
	BatchClients                      // half of the clients of a web.Service send only batches
	Offers                            // the faults that code on a machine offers are injected
	Rest                              // a run goes on when its clients have finished
	Skipping                          // machines are frozen for most of a long wait
	Pivots                            // in some runs of nodes only a bare quorum talks, and it keeps changing
	LongPeriods                       // the faults of a service last until its slow background work has met some

	All = LongPeriods<<1 - 1
)

// Has reports whether the set has all features of another.
func (s Set) Has(wanted Set) bool { return s&wanted == wanted }

// The values of scenarios.Config.SearchVersion.
const (
	CurrentSearch  = 0
	FirstSearch    = 1 // of all that was stored before the search had versions
	SearchByType   = 2 // takes an envelope for one kind of message
	SearchBySpan   = 3 // takes the lengths of all faults from the span
	SearchByTimers = 4 // has no pivots, and ends its faults whatever the periods of background work are
)

// searches has the earlier versions of the search, the oldest first.
var searches = []struct {
	version  int
	features Set

	// lastHunt is the last format of saved hunts that was written while this was the current search. A file calls the
	// search of its own time 0.
	lastHunt int
}{
	{FirstSearch, 0, 3},
	{SearchByType, Reactions | SetupStyles | AmbiguousStatuses, 4},
	{SearchBySpan, Reactions | SetupStyles | AmbiguousStatuses | Envelopes, 5},
	{SearchByTimers, Pivots - 1, 6},
}

// OfSearch returns the features of a version of the search. An unknown number stands for the latest of the earlier versions.
func OfSearch(version int) Set {
	if version == CurrentSearch {
		return All
	}
	for _, search := range searches {
		if search.version == version {
			return search.features
		}
	}
	return searches[len(searches)-1].features
}

// Searches returns all versions of the search, the newest first.
func Searches() []int {
	versions := []int{CurrentSearch}
	for i := len(searches) - 1; i >= 0; i-- {
		versions = append(versions, searches[i].version)
	}
	return versions
}

// SearchOfHunt returns the version of the search that a saved hunt means, given its format and the version that it states.
func SearchOfHunt(format, stated int) int {
	if stated != CurrentSearch {
		return stated
	}
	for _, search := range searches {
		if format <= search.lastHunt {
			return search.version
		}
	}
	return CurrentSearch
}

// SearchOfRepro is SearchOfHunt for a repro file. Such a file has its plan, so the search matters only if the plan has
// faults that react, or if the world has real code, which may rest and skip time.
func SearchOfRepro(format, stated int, matters bool) int {
	const lastByType = 4
	if stated == CurrentSearch && format <= lastByType && matters {
		return SearchByType
	}
	return stated
}
