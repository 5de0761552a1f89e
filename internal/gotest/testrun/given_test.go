package testrun

import (
	"bytes"
	"compress/gzip"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAGivenScheduleBecomesPlainText(t *testing.T) {
	const text = "version 3\nprocess 2026-01-02\n"
	var zipped bytes.Buffer
	z := gzip.NewWriter(&zipped)
	z.Write([]byte(text))
	z.Close()
	utf16 := "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
	for _, saved := range []string{text, "\xef\xbb\xbf" + text, utf16, zipped.String()} {
		s := &Session{directory: t.TempDir()}
		path := filepath.Join(s.directory, "0.schedule")
		if err := os.WriteFile(path, []byte(saved), 0o666); err != nil {
			t.Fatal(err)
		}
		t.Setenv(scheduleVariable, path)
		settings, err := s.GivenSchedule()
		if err != nil || (settings == nil) != (saved == text) {
			t.Fatalf("%q: got %q, %v", saved, settings, err)
		}
		if settings != nil {
			path = strings.TrimPrefix(settings[0], scheduleVariable+"=")
		}
		if got, err := os.ReadFile(path); string(got) != text {
			t.Errorf("%q: got %q, %v", saved, got, err)
		}
	}
}
