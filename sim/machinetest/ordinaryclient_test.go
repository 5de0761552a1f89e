//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

func TestListIsReadToItsLastPage(t *testing.T) {
	const size = 4
	for _, style := range []struct{ query, header, body string }{
		{header: `</?p=1>; rel="first", <http://public.example/?p=NEXT>; rel="next"`, body: "ITEMS"},
		{body: `{"items": ITEMS, "_links": {"next": {"href": "/?p=NEXT"}}}`},
		{body: `{"items": ITEMS, "links": [{"rel": "self", "href": "/"}, {"rel": "next", "href": "?p=NEXT"}]}`},
		{body: `ITEMS <a href="/?a=1&amp;p=NEXT" rel="next">older</a>`},
		{query: "?p={page.meta.cursor}", body: `{"items": ITEMS, "meta": {"cursor": "+NEXT"}}`},
		{query: "?p={page}", body: "ITEMS"},
	} {
		calls := web.Service{Create: putAndList.Create, List: web.Request("GET", "http://api/"+style.query, "")}
		paged := func(s *shelf, out http.ResponseWriter, r *http.Request) { // its pages never end
			if r.Method == "PUT" {
				s.add(r)
				return
			}
			number, _ := strconv.Atoi(r.FormValue("p"))
			number = max(number, 1)
			items, _ := json.Marshal(s.names[min((number-1)*size, len(s.names)):min(number*size, len(s.names))])
			fill := strings.NewReplacer("NEXT", fmt.Sprint(number+1), "ITEMS", string(items))
			out.Header().Set("Link", fill.Replace(style.header))
			fill.WriteString(out, style.body)
		}
		t.Run("", func(t *testing.T) { mustKeep(t, runWithCrash(t, shelfService(calls, paged)), 15) })
	}
}

func TestClientWaitsAsItIsTold(t *testing.T) {
	calls := web.Service{Create: putAndList.Create, Read: web.Request("GET", "http://api/{name}", "")}
	for form, wait := range map[string]time.Duration{"seconds": 10 * time.Minute, "date": 10 * time.Minute, "none": time.Minute} {
		var open time.Time
		limited := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if s.asked == 1 {
				open = time.Time{}
			}
			if s.asked == 30 {
				open = time.Now().Add(wait)
			}
			if time.Until(open) <= 0 {
				listing(allNames)(s, out, r)
				return
			}
			s.world.Always("the client waits", s.asked == 30 || form == "none")
			out.Header().Set("Retry-After", map[string]string{"seconds": "600", "date": open.UTC().Format(http.TimeFormat)}[form])
			out.WriteHeader(http.StatusTooManyRequests)
		}
		mustKeep(t, runWithCrash(t, shelfService(calls, limited)), 15)
	}
}

func TestRetryAfterIsNoExcuseForEver(t *testing.T) {
	for _, status := range []int{http.StatusTooManyRequests, http.StatusServiceUnavailable} {
		stuck := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if s.starts == 1 {
				listing(allNames)(s, out, r)
				return
			}
			out.Header().Set("Retry-After", "40")
			out.WriteHeader(status)
		}
		mustEnd(t, runWithCrash(t, shelfService(putAndList, stuck)), "unavailable")
	}
}

func TestFormWithATokenFromACookie(t *testing.T) {
	calls := web.Service{
		Login:  web.Request("GET", "http://api/login", ""),
		Create: web.Request("POST", "http://api/{name}", "token={cookie.csrf}", "Content-Type: application/x-www-form-urlencoded"),
		Read:   web.Request("GET", "http://api{location}", ""),
	}
	handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		token := fmt.Sprint("a+b&", s.starts)
		id, _ := strconv.Atoi(r.FormValue("id"))
		switch {
		case r.URL.Path == "/login":
			http.SetCookie(out, &http.Cookie{Name: "csrf", Value: token})
		case r.Method == "GET":
			io.WriteString(out, s.names[id-1])
		case r.FormValue("token") != token:
			out.WriteHeader(http.StatusForbidden)
		default:
			http.Redirect(out, r, fmt.Sprint("/show?id=", s.add(r)), http.StatusSeeOther)
		}
	}
	mustKeep(t, runWithCrash(t, shelfService(calls, handler)), 15)
}

func TestBorrowedTransportKeepsCookies(t *testing.T) {
	var got []string
	runWorld(t, faults.Plan{}, func(w *sim.World) scenarios.Setup {
		got = nil
		w.Machine("api", func() {
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				got = append(got, r.Header.Get("Cookie"))
				http.SetCookie(out, &http.Cookie{Name: "n", Value: fmt.Sprint(len(got))})
			})
		})
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second)
			whole := web.Client(p, time.Second)
			borrower := &http.Client{Transport: whole.Transport}
			for _, c := range []*http.Client{borrower, borrower, whole} {
				c.Get("http://api/")
			}
		})
		return scenarios.Setup{}
	})
	if !slices.Equal(got, []string{"", "n=1", "n=2"}) {
		t.Errorf("got %q", got)
	}
}
