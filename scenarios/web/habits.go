package web

import (
	"fmt"
	"strings"
)

// habits are what the first trial learns about a service, so that its test need not say it.
type habits struct {
	learned   bool
	consumes  bool   // a thing that was listed is not listed again
	loginPage string // the path to which a client without a session is redirected, or ""
}

// learn is called with the first thing that was created and found. Its error says that the test could not tell a thing
// that is there from one that is not.
func (s *session) learn(first *record, landed string) error {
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
		stranger := s.newSession(s.process)
		_, _ = stranger.run(logIn, s.Create, Thing{Name: "strangeritem", Host: first.Host})
		if landed != "" && stranger.landed == landed {
			return fmt.Errorf("the creation is redirected to %s, with a login and without one, so it does not show whether it "+
				"has succeeded: write a web.Call that looks at the page", landed)
		}
		s.loginPage = stranger.landed
	}
	if err := s.checkAbsence(first); err != nil {
		return err
	}
	s.learned = true
	return nil
}

// checkAbsence looks for a thing that was never created.
func (s *session) checkAbsence(first *record) error {
	// Only its name is its own, so nothing follows if a thing may be known by the answer to Create alone.
	byAnswer := strings.Contains(s.Want, "{created") || s.Read != nil && first.Created != ""
	if byAnswer && !strings.Contains(s.Want, "{name}") {
		return nil
	}
	absent := *first
	absent.Name = "neveritem"
	seen, err := s.newView().find(&absent)
	if err == nil && seen.there { // an error is an answer that no thing could be taken for
		return fmt.Errorf("%s was never created, but %s: set Service.Want to a text that only the answer for a thing "+
			"that exists has", absent.Name, seen.text)
	}
	return nil
}
