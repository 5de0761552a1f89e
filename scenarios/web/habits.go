package web

import (
	"errors"
	"fmt"
	"strings"
)

// habits are what the first trial learns about a service, so that its test need not say it.
type habits struct {
	learned   bool
	consumes  bool   // a thing that was listed is not listed again
	loginPage string // the path to which a client without a session is redirected, or ""
	readsByID bool   // a thing can't be found without the answer to its creation; only known if a promise needs it
	mentions  int    // how often the answer for a thing has its name

	usualTone tone // of the acknowledgement of the first thing, which may look like an error
	landings  landings

	// Some services answer a read of a thing that does not exist with an ordinary error.
	failsForMissing bool
	missingStatus   int

	sightings []sighting // of the first thing, and of one that does not exist
}

// learn is called with the first thing that was created and found. Its error says that the test could not tell a thing
// that is there from one that is not.
func (s *session) learn(first *record, seen sighting) error {
	s.sightings = []sighting{seen}
	s.usualTone = toneOf(&first.creation.reply)
	if s.Idempotent {
		s.mentions = countMentions(seen.answers, first.Name)
	}
	if s.List != nil {
		s.listings = nil
		again, err := s.newView().find(first)
		if err != nil {
			return err
		}
		s.consumes = s.consumes || !again.there
	}
	if s.Login != nil {
		// Without cookies this is refused. If it is not, the service has one more thing, which nobody looks for.
		stranger := s.newSession(s.process).run(logIn, s.Create, Thing{Name: "strangeritem", Host: first.Host})
		landed := first.creation.landed()
		if landed != "" && stranger.landed() == landed {
			return fmt.Errorf("the creation is redirected to %s, with a login and without one, so it does not show whether it "+
				"has succeeded: write a web.Call that looks at the page", landed)
		}
		s.loginPage = stranger.landed()
	}
	if err := s.checkAbsence(first); err != nil {
		return err
	}
	if err := s.checkPromises(first); err != nil {
		return err
	}
	s.learned = true
	return nil
}

// checkPromises returns an error if the calls can't show whether the service keeps its promises.
func (s *session) checkPromises(first *record) error {
	if s.ReadAfterWrite && s.consumes {
		return errors.New("Service.ReadAfterWrite is set, but List consumes the things, " +
			"so a read during the faults could lose one: want a call that leaves them")
	}
	if !s.Idempotent && s.Batch == nil && s.Invalid == nil && len(s.Refusals) == 0 {
		return nil
	}
	s.readsByID = !s.findsByName(first)
	if s.readsByID && s.Batch != nil {
		return errors.New("Service.Batch is set, but Read or Want needs the answer to Create, which a batch that is " +
			"interrupted does not have: want List, or a Read by {name}")
	}
	if s.readsByID {
		s.world.Examined.Omit("what creations with an error or without an answer have left behind, " +
			"since Read or Want needs that answer: use List, or a Read by {name}")
	}
	return nil
}

// findsByName reports whether a thing that is there is found by a client which has not got the answer to its creation.
func (s *session) findsByName(r *record) bool {
	if s.List != nil {
		return !strings.Contains(s.Want, "{created")
	}
	seen, err := s.newView().find(&record{Thing: Thing{Name: r.Name, Host: r.Host}})
	return err == nil && seen.there
}
