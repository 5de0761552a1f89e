package web

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// A sighting is what the service has said about a thing.
type sighting struct {
	there    bool
	cutShort bool     // it is not there, but the beginning of its long name is
	text     string   // a clause for reports
	answers  []string // of the read, or for each page of the list; none after the status 404
	question string   // of the read: see [reply]
}

// A view looks for things. It lists them only once for each host, so it is for one moment.
type view struct {
	*session
	lists map[string][]string // the pages, by host
}

func (s *session) newView() *view { return &view{s, make(map[string][]string)} }

// find returns an error if the service has not said whether the thing is there.
func (v *view) find(r *record) (sighting, error) {
	want, err := r.fill(v.Want)
	if err != nil {
		return sighting{}, fmt.Errorf("Service.Want: %w", err)
	}
	if v.List != nil {
		return v.findInList(r, want)
	}
	read := v.call("read "+r.Name, v.Read, r.Thing)
	switch {
	case errors.Is(read.err, fs.ErrNotExist):
		return sighting{text: read.err.Error()}, nil
	case read.err != nil:
		return sighting{}, read.err
	}
	seen := sighting{there: strings.Contains(read.text, want), answers: []string{read.text}, question: read.question}
	seen.text = fmt.Sprintf("read %s returns %s", r.Name, excerpt(read.text))
	if !seen.there {
		seen.text += fmt.Sprintf(", without %#q", want)
		r.noteCut(&seen, read.text)
	}
	return seen, nil
}

// A listing is an answer to [Service.List].
type listing struct{ host, text string }

func (v *view) findInList(r *record, want string) (sighting, error) {
	pages, known := v.lists[r.Host]
	// A queue may give a few things at a time, some of them twice, so it is asked for as long as it has any.
	const mostDeliveries = 10
	for left := mostDeliveries * (1 + len(v.attempted)); !known && left > 0; left-- {
		var err error
		pages, err = v.list(r.Host)
		for _, text := range pages {
			v.listings = append(v.listings, listing{r.Host, text})
		}
		if errors.Is(err, fs.ErrNotExist) { // some services say so of an empty list
			return sighting{there: v.wasListed(r, want), text: err.Error()}, nil
		}
		if err != nil {
			return sighting{}, err
		}
		v.lists[r.Host] = pages
		known = !v.consumes || r.deleted || v.wasListed(r, want) || !slices.ContainsFunc(pages, v.hasAnyThing)
	}

	list := strings.Join(pages, "\n")
	seen := sighting{there: strings.Contains(list, want) || v.wasListed(r, want), answers: pages}
	switch {
	case seen.there:
		seen.text = fmt.Sprintf("the list has %#q", want)
	case len(pages) > 1:
		seen.text = fmt.Sprintf("the %d pages of the list lack %#q", len(pages), want)
	case len(list) > longestExcerpt: // its beginning would say nothing about the rest
		seen.text = fmt.Sprintf("the list of %d bytes lacks %#q", len(list), want)
	default:
		seen.text = fmt.Sprintf("the list is %s, without %#q", excerpt(list), want)
	}
	if !seen.there {
		r.noteCut(&seen, list)
	}
	return seen, nil
}

// wasListed reports whether an earlier list has had a thing that should be there. One that was deleted or taken back
// may stay in lists for a while, so only the latest counts for it.
// Each host must list a thing, unless that consumes it.
func (v *view) wasListed(r *record, want string) bool {
	lasts := !r.deleted && (r.created || v.consumes)
	return lasts && slices.ContainsFunc(v.listings, func(l listing) bool {
		return (v.consumes || l.host == r.Host) && strings.Contains(l.text, want)
	})
}

// hasAnyThing reports whether a list has a thing of this run, which need not have been acknowledged.
func (l *workload) hasAnyThing(list string) bool {
	return slices.ContainsFunc(l.attempted, func(r *record) bool {
		want, err := r.fill(l.Want)
		return err == nil && strings.Contains(list, want) || strings.Contains(list, r.Name)
	})
}
