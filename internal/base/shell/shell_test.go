package shell

import (
	"strings"
	"testing"
)

func TestCommand(t *testing.T) {
	for s, want := range map[Syntax]string{
		POSIX: `A=1 B='it'\''s' 'C:\My Go\x.exe' 'repros\a.json' --explain -rapid.v a,b '' -a.b='$c' -v`,
		PowerShell: `$env:A='1'; $env:B='it''s'; ` +
			`try { & 'C:\My Go\x.exe' repros\a.json --explain '-rapid.v' 'a,b' '' '-a.b=$c' -v } ` +
			`finally { $env:A=$null; $env:B=$null }`,
	} {
		words := []string{s.Program(`C:\My Go\x.exe`)}
		for _, argument := range []string{`repros\a.json`, "--explain", "-rapid.v", "a,b", ""} {
			words = append(words, s.Word(argument))
		}
		words = append(words, s.Flag("a.b", "$c"))
		got := s.WithVariables([]string{"A=1", "B=" + s.Quote("it's")}, strings.Join(words, " "))
		got = s.Append(got, "-v")
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
