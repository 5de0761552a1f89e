// Package grading checks the submissions of a class. It finds the code in each, copies it without the student's tests
// and results, and checks the copy in a process of its own. That keeps accidents in their row, but is no sandbox.
package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/teach/source"
)

// A Result says what has become of a submission.
type Result string

// The results.
const (
	Pass    Result = "pass"
	Review  Result = "review" // it passes, but has changed code that the lesson gives
	Fail    Result = "fail"
	Error   Result = "error" // it can't be read, built or started
	Missing Result = "missing"
	Unknown Result = "unknown"
)

// A Row is the result of one submission. Its files are relative to the directory of the table.
type Row struct {
	Submission string `json:"submission"`       // the name of its directory or file
	Result     Result `json:"result"`           // pass, review, fail, error, missing or unknown
	Failed     string `json:"failed,omitempty"` // the world, test or part that has not held
	Detail     string `json:"detail,omitempty"` // why, in one line
	Code       string `json:"code,omitempty"`   // where in the submission the code was found
	Report     string `json:"report,omitempty"` // the file with the whole report, relative to --out
	Repro      string `json:"repro,omitempty"`  // the file with the failing run, likewise
	Page       string `json:"page,omitempty"`   // the page of that run, likewise

	text string // of the report
}

// An Exercise is what submissions are checked with.
type Exercise interface {
	// name returns that of the directory in which students usually have the code.
	name() string
	// goPackage returns the name of the package of a solution in Go.
	goPackage() string
	// isCode reports whether a file may be a part of a solution.
	isCode(files fs.FS, file string) bool
	// limits returns how much of a submission may be read.
	limits() limits
	// check copies the code into an empty directory, and checks it there.
	check(ctx context.Context, c code, dir string, from uint64) (Row, error)
}

// A Class is a directory of submissions, and how they are checked.
type Class struct {
	Exercise    Exercise
	Submissions string
	Out         string        // a new directory for the tables, and for the files of each row
	From        uint64        // the first seed
	Timeout     time.Duration // of real time, for each submission

	Begin    source.BeginStep // is called for each submission
	Progress func(done, all int, row Row)
}

// Grade returns a row for each submission. Those that it has not checked when the context ends are unknown.
func (c Class) Grade(ctx context.Context) ([]Row, error) {
	names, err := submissionsIn(c.Submissions)
	if err != nil {
		return nil, err
	}
	if err := c.makeOut(); err != nil {
		return nil, err
	}
	var rows []Row
	for _, name := range names {
		checking, end := c.Begin(ctx, fmt.Sprintf("checking %d of %d", len(rows)+1, len(names)))
		row := c.grade(checking, name)
		end()
		// JSON has no way to hold bytes that are not UTF-8, and would make different names the same.
		row.Submission, row.Detail = asText(name), asText(row.Detail)
		rows = append(rows, row)
		if ctx.Err() == nil {
			c.Progress(len(rows), len(names), row)
		}
	}
	return rows, nil
}

// asText escapes the bytes of a text that are not UTF-8.
func asText(text string) string { return prose.Escape(text, func(rune) bool { return false }) }

// makeOut makes the directory for the results, and its path absolute.
func (c *Class) makeOut() error {
	earlier, _ := os.ReadDir(c.Out) // usually it does not exist
	if len(earlier) > 0 {
		return fmt.Errorf("%s is not empty: remove it, or name a new directory with --out", c.Out)
	}
	out, outErr := filepath.Abs(c.Out)
	submissions, submissionsErr := filepath.Abs(c.Submissions)
	if err := errors.Join(outErr, submissionsErr); err != nil {
		return err
	}
	if below, err := filepath.Rel(submissions, out); err == nil && filepath.IsLocal(below) {
		return fmt.Errorf("%s is among the submissions: name a directory outside of them with --out", c.Out)
	}
	c.Out = out
	return os.MkdirAll(out, 0o777)
}

// grade checks a submission and writes its report. Whatever goes wrong becomes a part of its row.
func (c Class) grade(ctx context.Context, name string) Row {
	interrupted := Row{Result: Unknown, Detail: "interrupted"}
	if ctx.Err() != nil {
		return interrupted
	}
	dir, err := c.makeDirFor(name)
	if err != nil {
		return Row{Result: Error, Detail: err.Error()}
	}
	limited, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	row, err := c.check(limited, name, dir)
	switch {
	case ctx.Err() != nil:
		return interrupted
	case limited.Err() != nil:
		row.Result = Unknown
		row.Detail = fmt.Sprintf("no result after %v: it hangs, or needs a longer --timeout", c.Timeout)
	case errors.Is(err, errNoCode):
		row.Result, row.Detail = Missing, err.Error()
	case err != nil:
		row.Result, row.Detail, row.text = Error, firstProblem(err.Error()), err.Error()
	}
	report := filepath.Join(dir, "report.txt")
	text := fmt.Sprintf("%s: %s, with the seeds from %d\n%s\n\n%s\n", asText(name), row.Result, c.From, row.reason(), row.text)
	if err := os.WriteFile(report, []byte(text), 0o666); err != nil {
		return Row{Result: Error, Detail: err.Error()}
	}
	row.Report, row.Repro, row.Page = c.relative(report), c.relative(row.Repro), c.relative(row.Page)
	return row
}

func (c Class) check(ctx context.Context, name, rowDir string) (Row, error) {
	found, err := openCode(filepath.Join(c.Submissions, name), c.Exercise, c.Exercise.limits())
	if err != nil {
		return Row{}, err
	}
	defer found.close()
	dir, err := c.makeDirForCode(rowDir)
	if err != nil {
		return Row{}, err
	}
	row, err := c.Exercise.check(ctx, found, dir, c.From)
	row.Code = toUTF8(found.dir)
	if dir != rowDir {
		row.text += "\n\nThe code is in ../" + filepath.Base(dir) + ", and the commands above are for that directory."
	}
	link := found.linkInCode()
	if err != nil && link != "" {
		err = fmt.Errorf("%s; %w\n\n%w", firstProblem(err.Error()), notFollowed(link), err)
	}
	return row, err
}

// relative returns the path of a file as the table has it.
func (c Class) relative(file string) string {
	return filepath.ToSlash(strings.TrimPrefix(file, c.Out+string(filepath.Separator)))
}

var compilerMessage = regexp.MustCompile(`[^\s/\\]+\.\w+:\d+:\d+: .*`)

// packageHeading is the line with which the go command begins the errors of a package.
var packageHeading = regexp.MustCompile(`\A# .*\n`)

// firstProblem returns the first message of a compiler in a text, or else its first line.
func firstProblem(text string) string {
	text = packageHeading.ReplaceAllString(text, "")
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return cmp.Or(compilerMessage.FindString(text), first)
}
