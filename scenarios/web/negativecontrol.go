package web

import (
	"fmt"
	"regexp"
	"strings"
)

// neverCreated is the name of a thing that no client creates.
const neverCreated = "neveritem"

// checkAbsence looks for a thing that was never created. If that succeeds, the test would not notice any loss.
func (s *session) checkAbsence(first *record) error {
	absent := *first
	absent.Name = neverCreated
	if strings.Contains(s.Want, "{name}") {
		// An ID may be made from the name. Then a read that only repeats the ID would seem to find each thing.
		absent.Created = strings.ReplaceAll(first.Created, first.Name, absent.Name)
		absent.Location = strings.ReplaceAll(first.Location, first.Name, absent.Name)
	} else {
		absent.forgery = new(forgery)
	}
	seen, err := s.newView().find(&absent)
	if err != nil { // which no thing could be taken for
		s.failsForMissing, s.missingStatus = true, s.lastStatus
		return nil
	}
	if !seen.there {
		s.sightings = append(s.sightings, seen)
		return nil
	}
	if s.mayHaveReadFirst(&absent, seen) { // then it is left to the runs with wiped disks
		return nil
	}
	return fmt.Errorf("%s was never created, but %s: set Service.Want to a text that only the answer for a thing "+
		"that exists has", absent.Name, seen.text)
}

// mayHaveReadFirst reports whether a [Call] of the test may have taken the ID of the first thing from its answer. That
// answer is not forged, since the call need not be ready for one that the service never gives.
func (s *session) mayHaveReadFirst(absent *record, seen sighting) bool {
	answer := absent.Created + absent.Location
	if s.List != nil || absent.forgery == nil || absent.forgery.used || answer == "" {
		return false
	}
	return hasDigit(answer) || !strings.Contains(seen.question, absent.Name)
}

// A forgery turns the IDs that templates take from the answer for one thing into those of no thing.
type forgery struct {
	used bool // a template has had the name or a forged ID
}

// apply returns the value of a word for the thing that does not exist. Nil forges nothing.
func (f *forgery) apply(word, value string) string {
	source, _, _ := strings.Cut(word, ".")
	if f == nil || source != "name" && source != "created" && source != "location" {
		return value
	}
	f.used = true
	if source == "name" {
		return value
	}
	id := withoutHost(value)
	host := strings.TrimSuffix(value, id)
	return host + alphanumeric.ReplaceAllStringFunc(id, func(part string) string {
		if !hasDigit(part) && !strings.HasSuffix(id, part) { // such as the name of a collection
			return part
		}
		return forge(part)
	})
}

var alphanumeric = regexp.MustCompile(`[0-9A-Za-z]+`)

// forge returns another ID of the same form.
func forge(id string) string {
	const changed = 4
	if len(id) <= changed && isNumber(id) { // its neighbors may exist
		return "98765" + id
	}
	forged := []byte(id)
	for i := max(0, len(id)-changed); i < len(id); i++ {
		forged[i] = '7'
		if id[i] == '7' {
			forged[i] = '3'
		}
	}
	return string(forged)
}

const digits = "0123456789"

func hasDigit(text string) bool { return strings.ContainsAny(text, digits) }
func isNumber(text string) bool { return text != "" && strings.Trim(text, digits) == "" }
