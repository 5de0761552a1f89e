package schedules

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/dev/compatibility"
)

func TestOriginIsReadFromEachVersion(t *testing.T) {
	whole := origin.Origin{Platform: "linux/arm64+no-aes", Sources: "5f0c1d7be2a94c36"}
	onlyPlatform := origin.Origin{Platform: "darwin/arm64"}
	written := func(o origin.Origin) string { return (&Schedule{Seed: 8, Origin: o}).Format() }
	if strings.Contains(written(whole), "#") {
		t.Errorf("the origin is a comment:\n%s", written(whole))
	}
	for _, c := range []struct {
		text string
		want origin.Origin
	}{
		{written(whole), whole},
		{written(onlyPlatform), onlyPlatform},
		{written(origin.Origin{}), origin.Origin{}},
		{strings.ReplaceAll(written(whole), "\n", " \r\n"), whole},
		{"version 8\nseed 8\n  platform darwin/arm64# edited\nend\n", onlyPlatform},
		{"version 8 # platform darwin/arm64\nseed 8\n# sources 12\nend\n", origin.Origin{}},
		{"version 7 # platform linux/arm64+no-aes sources 5f0c1d7be2a94c36\nseed 8\nend\n", whole},
		{"version 5 # platform darwin/arm64\nseed 8\nend\n", onlyPlatform},
		{"version 4\nseed 8\nend\n", origin.Origin{}},
	} {
		path := filepath.Join(t.TempDir(), "8.schedule")
		if err := os.WriteFile(path, []byte(c.text), 0o666); err != nil {
			t.Fatal(err)
		}
		got := OriginOf(path)
		if got != c.want {
			t.Errorf("%q: got %+v, want %+v", c.text, got, c.want)
		}
	}
}

func TestFrozenSchedulesKeepTheirOrigins(t *testing.T) {
	files, err := filepath.Glob(compatibility.Unpack(t, "../../..", "") + "/*/schedules/testdata/seedbed/*/*.schedule")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, file := range files {
		first, _, _ := strings.Cut(textOf(file), "\n")
		_, comment, hasOrigin := strings.Cut(first, " # ")
		if !hasOrigin {
			continue
		}
		checked++
		got := OriginOf(file)
		if comment != "platform "+got.Platform+" sources "+got.Sources {
			t.Errorf("%s begins with %q, and has the origin %+v", file, first, got)
		}
	}
	if checked < 31 {
		t.Errorf("only %d files have an origin in a comment, want the 31 of the versions 5 to 7", checked)
	}
}
