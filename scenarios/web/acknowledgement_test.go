//go:build long || slow

package web

import (
	"net/http"
	"testing"
)

func TestToneOfAnAnswer(t *testing.T) {
	for want, texts := range map[tone][]string{
		silent: {``, `saved`, `[{"error": "x"}]`, `{"id": 1, "errors": []}`, `{"result": 1, "error": null}`, `{"status": "failed"}`, `{"created": false}`},
		affirms: {
			`{"ok": true, "errors": ["slow"]}`,
			`{"Success": true, "Error": "slow"}`,
			`{"status": "OK", "error": "slow"}`,
			`{"result": "created", "ok": false}`,
			`{"id": 7, "created": true, "errors": ["slow"]}`,
			`{"code": 201, "errors": ["slow"]}`,
			`{"data": {"add": {"id": 1, "author": null}}, "errors": [{"message": "no author"}]}`,
			`{"data": {"remove": true}, "errors": [{"message": "slow"}]}`,
			`{"data": {"add": {"ok": true, "errors": ["slow"]}}, "errors": [{"message": "slow"}]}`,
		},
		denies: {`{"ok": false}`, `{"status": "error"}`, `{"success": false, "data": {"name": "a"}, "errors": ["taken"]}`},
		complains: {
			`{"id": 1, "error": {"code": -32000}}`,
			`{"status": 200, "error": "busy"}`,
			`{"error": "busy", "data": {"retry": 5}}`,
			`{"data": null, "errors": [{"message": "busy"}]}`,
			`{"data": {"add": null}, "errors": [{"message": "busy"}]}`,
			`{"data": {"remove": false}, "errors": [{"message": "busy"}]}`,
			`{"data": {"add": {"note": null, "__typename": "Payload"}}, "errors": [{"message": "busy"}]}`,
			`{"data": {"add": {"success": false, "message": "busy"}}, "errors": [{"message": "busy"}]}`,
			`{"data": {"add": {"userErrors": [{"message": "taken"}]}}, "errors": [{"message": "taken"}]}`,
		},
	} {
		for _, text := range texts {
			got := toneOf(&reply{status: http.StatusOK, text: text})
			if got != want {
				t.Errorf("%s: got the tone %d, want %d", text, got, want)
			}
			if toneOf(&reply{status: http.StatusCreated, text: text}) != affirms {
				t.Errorf("%s is no acknowledgement with the status 201", text)
			}
		}
	}
}

func TestPagesMayDifferOnlyInTheirIDs(t *testing.T) {
	for _, test := range []struct{ known, alike, other []string }{
		{[]string{""}, nil, []string{"/", "/sorry"}},
		{[]string{"/", "/"}, []string{"/"}, []string{"/sorry", "/?error=1"}},
		{[]string{"/notes/1", "/notes/2"}, []string{"/notes/300"}, []string{"/notes/new", "/notes/error500", "/errors/1", "/notes"}},
		{[]string{"/p/xKfQ", "/p/aBcD"}, []string{"/p/zzzz", "/p/z7"}, []string{"/sorry/zzzz"}},
		{[]string{"/show?id=1&saved=1", "/show?id=2&saved=1"}, []string{"/show?id=9&saved=1"}, []string{"/show?id=9&saved=0"}},
		{[]string{"/batches/batch1item"}, []string{"/batches/c1n2item"}, []string{"/batches/failed"}},
	} {
		for _, page := range test.alike {
			if !isLikePages(page, test.known) {
				t.Errorf("%s is taken for another page than %q", page, test.known)
			}
		}
		for _, page := range test.other {
			if isLikePages(page, test.known) {
				t.Errorf("%s is taken for the same page as %q", page, test.known)
			}
		}
	}
}
