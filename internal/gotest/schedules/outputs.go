package schedules

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// This file is about coverage and artifacts. As with go test, they are those of one run of each test: the one in real
// time, or else one of the search.

// An Artifact is the directory that testing.T.ArtifactDir has returned to a test or subtest.
type Artifact struct{ Test, Directory string }

// artifactsDirectory is where package testing makes those, below -outputdir.
const artifactsDirectory = "_artifacts"

// coverageLine matches the figure that a test binary prints at its end.
var coverageLine = regexp.MustCompile(`(?m)^coverage: .*\n`)

func (b *Binary) covers() bool { return b.Flag("gocoverdir") != "" }

func (b *Binary) hasArtifacts() bool { return b.Flag("artifacts") == "true" }

// outputFlags returns those that send what a process must not keep to its private directory, or to its TMPDIR. The latter
// remains if the run is reported.
func (b *Binary) outputFlags(r request, private, temporary string) (flags []string) {
	if b.covers() && !r.keepsCoverage {
		flags = append(flags, "-test.gocoverdir="+private, "-test.coverprofile=")
	}
	if b.hasArtifacts() && !r.keepsArtifacts {
		flags = append(flags, "-test.outputdir="+temporary)
	}
	return flags
}

// artifacts returns those of a run whose files were kept.
func (r *result) artifacts() (all []Artifact) {
	for _, note := range r.notes {
		if note[0] == "artifacts" && len(note) > 2 && r.files != "" {
			directory, _ := strconv.Unquote(note[2]) // the binary has quoted it
			all = append(all, Artifact{note[1], directory})
		}
	}
	return all
}

// MoveArtifacts moves those of a failure to where go test has them, and corrects the paths in its output.
func (b *Binary) MoveArtifacts(f *Failure) error {
	if f.Files == "" || len(f.Artifacts) == 0 {
		return nil
	}
	source := filepath.Join(f.Files, artifactsDirectory)
	target, err := filepath.Abs(filepath.Join(b.Flag("outputdir"), artifactsDirectory))
	if err != nil {
		return err
	}
	for i, a := range f.Artifacts {
		relative, unmoved := strings.CutPrefix(a.Directory, source)
		if !unmoved {
			continue
		}
		moved, err := copyBeside(a.Directory, filepath.Join(target, relative))
		if err != nil {
			return err
		}
		f.Artifacts[i].Directory = moved
		f.Output = strings.ReplaceAll(f.Output, a.Directory, moved)
		f.Log = strings.ReplaceAll(f.Log, a.Directory, moved)
	}
	if err := os.RemoveAll(source); err != nil {
		return err
	}
	if err := os.Remove(f.Files); err == nil { // the run has left nothing else
		f.Files = ""
	}
	return nil
}

// copyBeside copies a directory to a new one beside a path, and returns that. The path itself may exist, since the same
// seed gives the same name.
func copyBeside(source, path string) (string, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return "", err
	}
	target, err := os.MkdirTemp(filepath.Dir(path), "")
	if err != nil {
		return "", err
	}
	err = os.CopyFS(target, os.DirFS(source))
	if errors.Is(err, os.ErrNotExist) { // the test has removed it
		err = nil
	}
	return target, err
}

// noteOutputs adds what a process has written.
func (p *Plain) noteOutputs(t *transcript) {
	p.Artifacts = append(p.Artifacts, t.artifacts...)
	figure := coverageLine.FindString(t.rest.String())
	p.Coverage = cmp.Or(strings.TrimSpace(figure), p.Coverage) // each process adds up all before it
	if !t.ended {
		return // it has written no coverage
	}
	for _, e := range t.tests {
		p.ran[e.name] = true
	}
}

// completeOutputs runs each test once more that has not run in real time, for its coverage and its artifacts.
func (s *Search) completeOutputs(ctx context.Context, tests []*Test, p *Plain) error {
	b := s.Binary
	var requests []request
	for _, t := range tests {
		switch {
		case p.ran[t.Name]:
		case t.Failure != nil && b.covers():
			requests = append(requests, t.Failure.request) // its artifacts are those of the report
		case t.Failure == nil && t.sample != nil && t.LeftOut == "" && (b.covers() || b.hasArtifacts()):
			r := *t.sample
			r.keepsArtifacts = true
			requests = append(requests, r)
		}
	}
	for _, r := range requests {
		if err := s.runForOutputs(ctx, r, p); err != nil {
			return err
		}
	}
	if b.covers() && p.Coverage == "" && s.listing != nil { // no process has come to its end
		return s.runForOutputs(ctx, *s.listing, p)
	}
	return nil
}

func (s *Search) runForOutputs(ctx context.Context, r request, p *Plain) error {
	r.keepsCoverage, r.verbose, r.keep = true, true, 0
	found, err := s.Binary.run(ctx, r)
	if err != nil {
		return err
	}
	if !r.keepsArtifacts {
		found.transcript.artifacts = nil
	}
	p.noteOutputs(found.transcript)
	return nil
}
