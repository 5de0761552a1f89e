package runspec

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// namesDomain matches the ways in which the code gives a topic its domain.
var namesDomain = regexp.MustCompile(`(?:NewStream\((?:[^"\n]*, )?|NewTopic\(|\brare\(|\bstream\()"([a-z ]+)"[,)]|: "(network [a-z ]+)"`)

// causeOfFault matches a field of the row of a fault, whose prose may begin like the domain of a link.
var causeOfFault = regexp.MustCompile(`standsFor: .*`)

func TestDomainsHasAllThatARunCanDraw(t *testing.T) {
	notOfRuns := []string{"renewal", "objectives"}
	found := 0
	check := func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		code := causeOfFault.ReplaceAllString(string(source), "")
		for _, match := range namesDomain.FindAllStringSubmatch(code, -1) {
			found++
			domain := match[1] + match[2]
			if !slices.Contains(Domains, domain) && !slices.Contains(notOfRuns, domain) {
				t.Errorf("%s has the domain %q: add it to Domains", path, domain)
			}
		}
		return err
	}
	for _, dir := range []string{"core", "plugin/conduct", "run", "realcode/host", "teach", "../invariant"} {
		if err := filepath.WalkDir(filepath.Join("../..", dir), check); err != nil {
			t.Fatal(err)
		}
	}
	if found < len(Domains) {
		t.Errorf("the pattern matches only %d places", found)
	}
}
