package grading

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// A Challenge is checked by "learn check". That runs in another process, since after a run that is stuck a process can
// make no further one.
type Challenge struct{ course.Challenge }

func (ch Challenge) name() string { return ch.Name() }

func (Challenge) goPackage() string { return "main" }

func (ch Challenge) isCode(files fs.FS, file string) bool {
	return isCodeOf(ch.goPackage(), files, file) || course.IsOtherCode(path.Base(file))
}

func (Challenge) limits() limits { return submissionLimits }

func (ch Challenge) check(ctx context.Context, c code, dir string, from uint64) (Row, error) {
	if err := ch.copy(ctx, c, filepath.Join(dir, "lessons")); err != nil {
		return Row{}, err
	}
	self, err := os.Executable()
	if err != nil {
		return Row{}, err
	}
	check := exec.CommandContext(ctx, self, "learn", "check", ch.Name(), "--format=json", fmt.Sprint("--from=", from))
	check.Dir, check.WaitDelay = dir, pipeDelay
	var problems transcript
	check.Stderr = &problems
	output, exit := check.Output()
	var result struct {
		Verdict                               checkers.Verdict
		Failed, Summary, Report, Repro, Error string
	}
	if err := json.Unmarshal(output, &result); err != nil {
		return Row{}, fmt.Errorf("the check has ended without a result: %v\n%s", exit, &problems)
	}
	row := Row{Failed: result.Failed, Detail: result.Summary, text: result.Report}
	if result.Repro != "" {
		row.Repro = filepath.Join(dir, result.Repro)
	}
	switch result.Verdict {
	case checkers.Holds:
		row.Result = Pass
	case checkers.Violated:
		row.Result = Fail
	case checkers.Unknown:
		row.Result = Unknown
	default:
		return Row{}, errors.New(result.Error)
	}
	return row, nil
}

// copy makes a directory of lessons that has the code.
func (ch Challenge) copy(ctx context.Context, c code, lessons string) error {
	// Unlike a lesson, a challenge may use libraries, so it keeps the module that requires them.
	root, importPath := c.module(ch.Name())
	if root != "" && root != c.dir && !strings.HasPrefix(importPath, module.Path+"/") {
		ofModule := func(name string) bool { return name == "go.mod" || name == "go.sum" }
		if err := copyTree(c.files, root, lessons, ofModule, module.Translate); err != nil {
			return err
		}
	}
	if _, err := source.ForLessons(ctx, lessons, func(source.Source) {}); err != nil {
		return err
	}
	target := filepath.Join(lessons, ch.Name())
	wanted := func(name string) bool { return path.Base(name)[0] != '.' && !strings.HasSuffix(name, "_test.go") }
	if err := c.copyTo(target, wanted); err != nil {
		return err
	}
	return ch.CompleteGiven(target)
}
