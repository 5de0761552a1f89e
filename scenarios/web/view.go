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
	there bool
	text  string // a clause for reports
}

// A view looks for things. It lists them only once for each host, so it is for one moment.
type view struct {
	*session
	lists map[string]string
}

func (s *session) newView() *view { return &view{s, make(map[string]string)} }

// find returns an error if the service has not said whether the thing is there.
func (v *view) find(r *record) (sighting, error) {
	want, err := r.fill(v.Want)
	if err != nil {
		return sighting{}, fmt.Errorf("Service.Want: %w", err)
	}
	if v.List != nil {
		return v.findInList(r, want)
	}
	answer, err := v.call("read "+r.Name, v.Read, r.Thing)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return sighting{false, err.Error()}, nil
	case err != nil:
		return sighting{}, err
	case strings.Contains(answer, want):
		return sighting{true, fmt.Sprintf("read %s returns %s", r.Name, excerpt(answer))}, nil
	default:
		return sighting{false, fmt.Sprintf("read %s returns %s, without %#q", r.Name, excerpt(answer), want)}, nil
	}
}

// A listing is an answer to [Service.List].
type listing struct{ host, text string }

func (v *view) findInList(r *record, want string) (sighting, error) {
	list, known := v.lists[r.Host]
	// A queue may give a few things at a time, some of them twice, so it is asked for as long as it has any.
	const mostDeliveries = 10
	for left := mostDeliveries * (1 + len(v.attempted)); !known && left > 0; left-- {
		var err error
		list, err = v.call("list", v.List, Thing{Host: r.Host})
		if errors.Is(err, fs.ErrNotExist) { // some services say so of an empty list
			return sighting{v.wasListed(r, want), err.Error()}, nil
		}
		if err != nil {
			return sighting{}, err
		}
		v.lists[r.Host] = list
		v.listings = append(v.listings, listing{r.Host, list})
		known = !v.consumes || r.deleted || v.wasListed(r, want) || !v.hasAnyThing(list)
	}
	if strings.Contains(list, want) || v.wasListed(r, want) {
		return sighting{true, fmt.Sprintf("the list has %#q", want)}, nil
	}
	if len(list) > longestExcerpt { // its beginning would say nothing about the rest
		return sighting{false, fmt.Sprintf("the list of %d bytes lacks %#q", len(list), want)}, nil
	}
	return sighting{false, fmt.Sprintf("the list is %s, without %#q", excerpt(list), want)}, nil
}

// wasListed reports whether an earlier list has had a thing that should be there. One that was deleted may stay in lists
// for a while, so only the latest counts for it. Each host must list a thing, unless that consumes it.
func (v *view) wasListed(r *record, want string) bool {
	return !r.deleted && slices.ContainsFunc(v.listings, func(l listing) bool {
		return (v.consumes || l.host == r.Host) && strings.Contains(l.text, want)
	})
}

// hasAnyThing reports whether a list has a thing of this run, which need not have been acknowledged.
func (v *view) hasAnyThing(list string) bool {
	return slices.ContainsFunc(v.attempted, func(r *record) bool {
		want, err := r.fill(v.Want)
		return err == nil && strings.Contains(list, want) || strings.Contains(list, r.Name)
	})
}
