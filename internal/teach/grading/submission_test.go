package grading

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

const store = "package quorum\n"

// An entry is a file of a zip file. Its header may be changed after it has the true size and checksum.
type entry struct {
	name, text string
	change     func(*zip.FileHeader)
}

func zipOf(t *testing.T, entries ...entry) string {
	t.Helper()
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, e := range entries {
		size := uint64(len(e.text))
		header := &zip.FileHeader{
			Name: e.name, CRC32: crc32.ChecksumIEEE([]byte(e.text)), CompressedSize64: size, UncompressedSize64: size,
		}
		if e.change != nil {
			e.change(header)
		}
		file, err := archive.CreateRaw(header)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(file, e.text) // Close reports an error
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return data.String()
}

// dirWith makes a directory from pairs of a name and a text.
func dirWith(t *testing.T, namesAndTexts ...string) string {
	t.Helper()
	files := make(fstest.MapFS)
	for pair := range slices.Chunk(namesAndTexts, 2) {
		files[pair[0]] = &fstest.MapFile{Data: []byte(pair[1])}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

var smallLimits = limits{entries: 20, depth: 5, code: 1000, bytes: 3000}

// copyOf returns the directory of the code in a submission and the names of its copies, or else the error.
func copyOf(t *testing.T, submission string, wanted func(string) bool) string {
	t.Helper()
	found, err := openCode(submission, quorum, smallLimits)
	if err != nil {
		return err.Error()
	}
	defer found.close()
	root := t.TempDir()
	if err := found.copyTo(filepath.Join(root, "a", "b", "quorum"), wanted); err != nil {
		return err.Error()
	}
	result := toUTF8(found.dir) + ":"
	err = fs.WalkDir(os.DirFS(root), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			result += " " + strings.TrimPrefix(name, "a/b/quorum/")
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestReadsZipFilesWithinLimits(t *testing.T) {
	good := entry{name: "store.go", text: store}
	claiming := func(size uint64) entry {
		return entry{"store.go", store, func(h *zip.FileHeader) { h.UncompressedSize64 = size }}
	}
	many := func(n int, format string) (entries []entry) {
		for i := range n {
			entries = append(entries, entry{name: fmt.Sprintf(format, i)})
		}
		return append(entries, good)
	}
	asLink := func(h *zip.FileHeader) { h.SetMode(fs.ModeSymlink | 0o777) }
	padded := store + strings.Repeat(" ", 600)
	for _, c := range []struct {
		entries []entry
		want    string
	}{
		{[]entry{{name: "\x9abung\\store.go", text: store}}, "x9abung: store.go"},
		{[]entry{{name: "李雷/存储.go", text: store}}, "李雷: 存储.go"}, // without the flag for UTF-8
		{[]entry{{name: "\x88.go", text: store}, {name: "\x89.go", text: store}}, ".: x88.go x89.go"},
		{[]entry{{name: "../../../store.go", text: store}, {name: "/ask.go", text: store}}, ".: ask.go store.go"},
		{[]entry{good, {name: "talk.mp4", text: strings.Repeat("x", 5000)}, {name: "old.zip"}}, ".: store.go"},
		{[]entry{{name: "store.go", text: padded + padded}}, "store.go has 1.2 kB: want at most 1.0 kB of code"},
		{[]entry{{name: "a.go", text: padded}, {name: "b.go", text: padded}}, "b.go has 615 B, and the files before it 615 B: want"},
		{[]entry{claiming(1 << 63)}, "store.go has 9.2 EB: want at most"},
		{[]entry{claiming(3)}, "store.go is not what its header says"},
		{[]entry{claiming(500)}, "store.go is not what its header says"},
		{[]entry{{"store.go", store, func(h *zip.FileHeader) { h.CRC32++ }}}, "store.go is not what its header says"},
		{[]entry{{"store.go", store, func(h *zip.FileHeader) { h.Flags = 1 }}}, "ana.zip: store.go is encrypted"},
		{[]entry{{"store.go", store, func(h *zip.FileHeader) { h.Method = 9 }}}, "store.go is compressed in an unusual way"},
		{many(20, "%d.txt"), "ana.zip: more than 20 files and directories"},
		{many(7, ".git/%d/a/b"), "ana.zip: more than 20 files and directories"},
		{many(5, "%d"+strings.Repeat("x", 60_000)), "ana.zip: the list of its files is too long"},
		{many(1, "%d/b/c/d/e/f"), "ana.zip: 0/b/c/d/e/f is too deep: want at most 5 levels"},
		{[]entry{good, good}, "store.go: duplicate entries in zip file: want"},
		{[]entry{{name: "a/code.zip", text: zipOf(t, good)}}, "a/code.zip is an archive that is not unpacked: want"},
		{[]entry{{"store.go", "../other.go", asLink}}, "store.go is a link, which is not followed: want"},
	} {
		dir := dirWith(t, "ana.zip", zipOf(t, c.entries...))
		got := copyOf(t, filepath.Join(dir, "ana.zip"), isGoCode)
		isError := strings.Contains(got, "want")
		if got != c.want && !(isError && strings.HasPrefix(got, c.want)) {
			t.Errorf("got %.200q, want %q", got, c.want)
		}
	}
}

func TestReadsDirectoriesAndFilesWithinLimits(t *testing.T) {
	large, zipped := store+strings.Repeat(" ", 4000), zipOf(t, entry{name: "week4/store.go", text: store})
	var many []string
	for i := range 21 {
		many = append(many, fmt.Sprint("ana/", i, ".txt"), "")
	}
	for _, c := range []struct {
		files []string
		want  string
	}{
		{[]string{"ana/store.go", large}, "store.go has 4.0 kB: want at most 1.0 kB of code"},
		{[]string{"ana.go", large}, "ana.go has 4.0 kB: want at most 1.0 kB of code"},
		{[]string{"ana/store.go", store, "ana/talk.mp4", large}, "talk.mp4 has 4.0 kB: want at most 3.0 kB of files"},
		{[]string{"ana/store.go", store, "ana/vendor/a.go", large[:2000]}, ".: store.go vendor/a.go"},
		{[]string{"ana/quorum/store.go", store, "ana/other/data.go", large, "ana/go.mod", large}, "quorum: store.go"},
		{[]string{"ana/upload/code.ZIP", zipped, "ana/comments.txt", ""}, "week4: store.go"},
		{[]string{"ana/a.zip", zipped, "ana/b.zip", zipped}, "both a.zip and b.zip are archives: want"},
		{[]string{"ana/week4/store.go", "package main"}, "week4/store.go is in another package: want package quorum"},
		{[]string{"ana.tar.gz", ""}, "ana.tar.gz is an archive that is not unpacked"},
		{[]string{"ana.zip", zipped[:50]}, "ana.zip: zip: not a valid zip file: it is cut off or has another format"},
		{[]string{"ana.pdf", large}, "no code of the exercise"},
		{[]string{"ana/a/b/c/d/e/f/store.go", store}, "a/b/c/d/e/f is too deep"},
		{many, "more than 20 files and directories"},
	} {
		submission, _, _ := strings.Cut(c.files[0], "/")
		all := func(string) bool { return true } // as for a challenge
		got := copyOf(t, filepath.Join(dirWith(t, c.files...), submission), all)
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.files[0], got, c.want)
		}
	}
}

// copying is an exercise that passes if its code can be copied.
type copying struct{ Lesson }

func (copying) check(_ context.Context, c code, dir string, _ uint64) (Row, error) {
	return Row{Result: Pass}, c.copyTo(filepath.Join(dir, "quorum"), isGoCode)
}

func newClass(e Exercise, submissions, out string) Class {
	return Class{
		Exercise: e, Submissions: submissions, Out: out, Timeout: 1 << 62,
		Begin:    func(ctx context.Context, _ string) (context.Context, func()) { return ctx, func() {} },
		Progress: func(int, int, Row) {},
	}
}

func TestRowsKeepNamesInAnyScript(t *testing.T) {
	long := strings.Repeat("語", 82)
	want := [][2]string{ // in the order of the names
		{"Jose\u0301 N.go", "Jose\u0301-N-go"}, {"ana b.go", "ana-b-go"}, {"Иван Петров.go", "Иван-Петров-go"},
		{"Иван, Петров.go", "Иван-Петров-go-2"}, {"علی\u200cرضا.go", "علی\u200cرضا-go"}, {"प्रिया.go", "प्रिया-go"},
		{"李雷.go", "李雷-go"}, {"語" + long + ".go", long[:longestDirName]},
	}
	var files []string
	for _, names := range want {
		files = append(files, names[0], store)
	}
	c := newClass(copying{quorum}, dirWith(t, files...), t.TempDir())
	rows, err := c.Grade(t.Context())
	if err != nil || len(rows) != len(want) {
		t.Fatalf("got %+v, %v", rows, err)
	}
	for i, row := range rows {
		name, dir := want[i][0], want[i][1]
		_, err := os.Stat(filepath.Join(c.Out, dir, "quorum", "main.go"))
		if row.Submission != name || row.Report != dir+"/report.txt" || err != nil {
			t.Errorf("got %+v, %v, want %q in %q", row, err, name, dir)
		}
	}
}

func TestASubmissionThatIsTooLargeIsOneRow(t *testing.T) {
	submissions := dirWith(t, "max/store.go", store+strings.Repeat(" ", 4e5), "zoe/store.go", store)
	rows, err := newClass(copying{quorum}, submissions, t.TempDir()).Grade(t.Context())
	const want = "store.go has 400 kB: want at most 300 kB of code in a submission"
	if err != nil || rows[0].Result != Error || rows[0].Detail != want || rows[1].Result != Pass {
		t.Errorf("got %+v, %v", rows, err)
	}
}

func TestCodeInAModuleGetsAValidImportPath(t *testing.T) {
	out := filepath.Join(dirWith(t, "go.mod", "module class"), "grades")
	rows, err := newClass(copying{quorum}, dirWith(t, "ana.go", store, "李雷.go", store), out).Grade(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	copies, _ := fs.Glob(os.DirFS(out), "*/quorum")
	report, _ := os.ReadFile(filepath.Join(out, rows[1].Report))
	if fmt.Sprint(copies) != "[ana-go/quorum code.of.row/quorum]" || !strings.Contains(string(report), "../code.of.row") {
		t.Errorf("got %q and the report %s", copies, report)
	}
}

func TestTableIsAlignedInAnyScript(t *testing.T) {
	got := Text([]Row{{Submission: "李雷", Result: Pass}, {Submission: "e\u0301", Result: Pass}, {Submission: "\u202e", Result: Pass}})
	want := "submission  result  report  why\n" +
		"李雷        pass            -\n" +
		"e\u0301           pass            -\n" +
		`\u202e      pass            -` + "\n"
	if !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
