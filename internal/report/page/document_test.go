package page_test

import (
	"io"
	"strings"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/report/page"
)

func TestDocumentNamesModulesThatAreMissingOrDouble(t *testing.T) {
	for want, sources := range map[string]fstest.MapFS{
		"no module lost.js": {"own.js": {Data: []byte("import { x } from './lost.js'\n")}},
		"are called dom.js": {"own.js": {}, "dom.js": {}},
	} {
		err := page.Document{Main: "own.js", Sources: sources}.Write(io.Discard)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
