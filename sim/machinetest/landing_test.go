//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios/web"
)

// answerWith gives a form the answer that a word stands for, or redirects it to a page.
func answerWith(answer string, s *shelf, out http.ResponseWriter, r *http.Request) {
	switch answer {
	case "nothing":
	case "form":
		fmt.Fprint(out, "<html>Please try again.</html>")
	case "error":
		fmt.Fprint(out, `{"error": "busy"}`)
	case "created":
		out.WriteHeader(http.StatusCreated)
		fmt.Fprint(out, `{"errors": ["indexing is delayed"]}`)
	case "leader":
		if r.URL.RawQuery == "" {
			http.Redirect(out, r, r.URL.Path+"?forwarded", http.StatusTemporaryRedirect)
		}
	default:
		letters := strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprint(s.asked))
		fill := strings.NewReplacer("NUMBER", fmt.Sprint(s.asked), "LETTERS", letters)
		http.Redirect(out, r, fill.Replace(answer), http.StatusSeeOther)
	}
}

// formService makes no change for a while after a restart, and gives another answer meanwhile.
func formService(usual, afterCrash string) shelfHandler {
	return func(s *shelf, out http.ResponseWriter, r *http.Request) {
		name := r.URL.Path[1:]
		switch {
		case r.Method == "GET":
			fmt.Fprint(out, s.names)
			return
		case s.starts > 1 && s.world.Now() < 8*time.Second: // which includes the first attempts of the last trial
			answerWith(afterCrash, s, out, r)
			return
		case r.Method == "DELETE":
			s.names = slices.DeleteFunc(s.names, func(other string) bool { return other == name })
			answerWith("/deleted", s, out, r)
			return
		case !slices.Contains(s.names, name):
			s.add(r)
		}
		answerWith(usual, s, out, r)
	}
}

func TestRedirectToAnotherPageIsNoAcknowledgement(t *testing.T) {
	for _, test := range []struct{ usual, afterCrash, want string }{
		{"/notes", "/sorry", "holds"},
		{"/notes", "/notes?error=1", "holds"},
		{"/notes/NUMBER", "/notes/new", "holds"},
		{"/p/LETTERS", "/sorry", "holds"},
		{"nothing", "/sorry", "holds"},
		{"/notes", "form", "holds"},
		{"/notes", "/notes?saved=false", "holds"},
		{"/notes", "/notes", "lost creation"},
		{"/notes", "/notes?indexing=later", "lost creation"},
		{"/notes/NUMBER", "/notes/NUMBER?cached", "lost creation"},
		{"/notes/NUMBER", "/notes/NUMBER", "lost creation"},
		{"/p/LETTERS", "/p/LETTERS", "lost creation"},
		{"/notes", "created", "lost creation"},
		{"nothing", "leader", "lost creation"},
	} {
		t.Run(test.usual+" "+test.afterCrash, func(t *testing.T) {
			mustEnd(t, runWithCrash(t, shelfService(putAndList, formService(test.usual, test.afterCrash))), test.want)
		})
	}
}

func TestEachKindOfChangeMayBeRefusedWithTheStatus200(t *testing.T) {
	deletes, repeats := putAndList, putAndList
	deletes.Delete = web.Request("DELETE", "http://api/{name}", "")
	repeats.Idempotent = true
	for _, calls := range []web.Service{deletes, repeats} {
		for _, refusal := range []string{"/sorry", "error"} {
			mustEnd(t, runWithCrash(t, shelfService(calls, formService("/notes", refusal))), "holds")
		}
	}
}

func TestServiceServesAlthoughThePageOfASuccessHasChanged(t *testing.T) {
	handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		listing(allNames)(s, out, r)
		if r.Method == "PUT" {
			answerWith(fmt.Sprint("/notes?term=", s.starts), s, out, r)
		}
	}
	r := runWithCrash(t, shelfService(putAndList, handler))
	mustEnd(t, r, "holds")
	contains(t, omissionsOf(r), "changes that led to another page")
}
