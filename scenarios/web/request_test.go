//go:build long || slow

package web

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"seedbed.example/sim"
)

type handlerTransport http.HandlerFunc

func (h handlerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	recorder := httptest.NewRecorder()
	h(recorder, r)
	return recorder.Result(), nil
}

var thing = Thing{Name: "c1n1item", Host: "a", Login: " secret\n", Created: `{"data": [{"id": 12345678901234567890}], "ok": true}`}

func TestRequestReplacesWords(t *testing.T) {
	echo := &http.Client{Transport: handlerTransport(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		fmt.Fprint(w, r.URL, " ", r.Host, " ", r.Header, " ", string(body))
	})}
	call := Request("PUT", "http://{host}/{created.data.0.id}", `{"a": {"b": "{name}"}, "c": {}, "d": {created.ok}}`,
		"Authorization: Bearer {login}", "Host: example.com")
	got, err := call(echo, thing)
	want := "http://a/12345678901234567890 example.com map[Authorization:[Bearer secret] Content-Type:[application/json] " +
		`Host:[example.com]] {"a": {"b": "c1n1item"}, "c": {}, "d": true}`
	if got != want || err != nil {
		t.Errorf("got  %s, %v\nwant %s", got, err, want)
	}
	for word, want := range map[string]string{
		"{created.id}": "has no such string or number", "{created.data.1.id}": "has no such", "{login.token}": "is no JSON",
	} {
		_, err := Request("GET", "http://a/"+word, "")(echo, thing)
		if err == nil || !strings.HasPrefix(err.Error(), word) || !strings.Contains(err.Error(), want) ||
			strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: got %v", word, err)
		}
	}
}

func TestValuesAreEscapedForTheirPlace(t *testing.T) {
	routes := http.NewServeMux()
	echo := func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		fmt.Fprint(w, r.URL.RequestURI(), string(body))
	}
	routes.HandleFunc("/n/{id}", echo)
	routes.HandleFunc("/n/shelves/{id}", echo)
	c := &http.Client{Transport: handlerTransport(routes.ServeHTTP)}
	for _, test := range []struct{ url, body, created, want string }{
		{"http://a/n/{created}", "", "5% #1?", "/n/5%25%20%231%3F"},
		{"http://a/n/{created}", "", "a%20b", "/n/a%20b"},
		{"http://a/n/{created}", "", `"quoted"`, "/n/quoted"},
		{"http://a/n/{created}", "", "shelves/1", "/n/shelves/1"},
		{"http://a/n/{created}", "", "ab/c+=", "/n/ab%2Fc+="},
		{"http://a/n/1?id={created}", "", "a+b&c", "/n/1?id=a%2Bb%26c"},
		{"http://a/n/1?{created}", "", "a=1&b=2", "/n/1?a=1&b=2"},
		{"http://a{created}", "", "/n/1?a=1", "/n/1?a=1"},
		{"http://a/n/{created.-1}", "", "[1, 2, 3]", "/n/3"},
		{"{created}", "", "7", "/n/7"},
		{"http://a/n/1", `{"id": "{created}", "q": "{location}"}`, `W/"1"`, `/n/1{"id": "W/\"1\"", "q": "{location}"}`},
		{"http://a/n/1", `{"note": {created}}`, `{"id": "1"}`, `/n/1{"note": {"id": "1"}}`},
	} {
		got, err := Request("POST", test.url, test.body)(c, Thing{Created: test.created, origin: "http://a/n/"})
		if got != test.want || err != nil {
			t.Errorf("%+v: got %s, %v", test, got, err)
		}
	}
}

func TestStatusesBecomeErrors(t *testing.T) {
	for status, want := range map[int]error{404: fs.ErrNotExist, 410: fs.ErrNotExist, 401: fs.ErrPermission, 500: nil} {
		c := &http.Client{Transport: handlerTransport(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "why", status) })}
		_, err := Request("GET", "http://a/x?token=secret", "")(c, thing)
		text := fmt.Sprintf("GET /x: %d %s `why`", status, http.StatusText(status))
		if err == nil || err.Error() != text || errors.Is(err, fs.ErrNotExist) != (want == fs.ErrNotExist) ||
			errors.Is(err, fs.ErrPermission) != (want == fs.ErrPermission) {
			t.Errorf("%d: got %v", status, err)
		}
	}
}

func TestMistakesSayWhatWouldBeRight(t *testing.T) {
	w, get := sim.NewWorld(sim.Options{}), Request("GET", `http://a/?q={job="x"}`, "")
	for want, mistake := range map[string]func(){
		`want one such as "http://`:      func() { Request("GET", "api:8080/notes", "") },
		"has {id}: want {name}":          func() { Request("GET", "http://api/{id}", "") },
		`want "Name: value"`:             func() { Request("GET", "http://api/", "", "Authorization", "x") },
		"Create is nil":                  func() { Service{Read: get}.Setup(w) },
		"want one of them":               func() { Service{Create: get}.Setup(w) },
		`want "crash", "kill" or "stop"`: func() { Service{Create: get, Read: get, Survives: "fire"}.Setup(w) },
		"neither below 0s":               func() { Service{Create: get, Read: get, Timeout: -time.Second}.Setup(w) },
		"want statuses from 400":         func() { Service{Create: get, Read: get, Refusals: []int{200}}.Setup(w) },
		"Timeout is 5ns":                 func() { Service{Create: get, Read: get, Timeout: 5}.Setup(w) },
		"a URL with a port":              func() { API(w, "api.example:8443", http.NotFoundHandler()) },
		"without a path":                 func() { API(w, "https://api.example/v1", http.NotFoundHandler()) },
		"want an http.Handler":           func() { API(w, "api.example", nil) },
		"a crashed server never answers": func() { Client(nil, 0) },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("got %q, want %q in it", got, want)
				}
			}()
			mistake()
		}()
	}
}
