package main

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

const allPlatforms = "linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64"

// A release is one that is being built. All its times are that of its commit, so that it is reproducible.
type release struct {
	*repository
	version string
	commit  string
	time    time.Time
	dir     string // for its files
	scratch string // for other files
}

// release builds the current commit into a new directory, completely or not at all.
func (r *repository) release(version, dir string, platforms []string) error {
	if err := checkVersion(r.path, version); err != nil {
		return err
	}
	if err := r.checkPlatforms(platforms); err != nil {
		return err
	}
	if err := r.checkClean(); err != nil {
		return err
	}
	dir, err := filepath.Abs(cmp.Or(dir, filepath.Join(r.root, "dist", version)))
	if err != nil {
		return err
	}
	if _, err := os.Lstat(dir); err == nil {
		return fmt.Errorf("%s exists: remove it, or choose another directory with -out", dir)
	}
	head, err := r.git("show", "--no-patch", "--no-show-signature", "--format=%H %ct", "HEAD")
	if err != nil {
		return err
	}
	commit, seconds, _ := strings.Cut(head, " ")
	unix, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o777); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp(filepath.Dir(dir), ".unfinished")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	rel := &release{r, version, commit, time.Unix(unix, 0).UTC(), filepath.Join(scratch, "release"), scratch}
	fleetCommit, err := rel.build(platforms)
	if err != nil {
		return err
	}
	if err := os.Rename(rel.dir, dir); err != nil {
		return err
	}
	fmt.Fprintf(r.out, "The release is in %s. To publish its modules:\n\n", dir)
	fmt.Fprintf(r.out, "  git tag %s %s\n  git tag fleet/%[1]s %[3]s\n  git push origin %[1]s fleet/%[1]s\n",
		version, commit, fleetCommit)
	return nil
}

func checkVersion(path, version string) error {
	switch {
	case version == "" || semver.Canonical(version) != version:
		return fmt.Errorf("version %q: want one such as v0.1.0 or v1.0.0-rc.1", version)
	case module.IsPseudoVersion(version) || semver.Compare(version, "v0.0.0") <= 0:
		return fmt.Errorf("version %s stands for code that is not released: want one such as v0.1.0", version)
	}
	return module.Check(path, version)
}

func (r *repository) checkPlatforms(platforms []string) error {
	if len(platforms) == 0 {
		return nil
	}
	known, err := line(r.command("go", "tool", "dist", "list"))
	if err != nil {
		return err
	}
	for _, p := range platforms {
		if !slices.Contains(strings.Fields(known), p) {
			return fmt.Errorf("platform %q: want one that go tool dist list prints, such as linux/amd64", p)
		}
	}
	return nil
}

// build writes the files, and returns the commit for the tag of the fleet.
func (r *release) build(platforms []string) (fleetCommit string, err error) {
	if err := r.checkTag(r.version, r.commit); err != nil {
		return "", err
	}
	sums, err := r.writeModule("", r.commit)
	if err != nil {
		return "", err
	}
	if fleetCommit, err = r.commitFleet(sums); err != nil {
		return "", err
	}
	if err := r.checkTag("fleet/"+r.version, fleetCommit); err != nil {
		return "", err
	}
	if _, err := r.writeModule("fleet", fleetCommit); err != nil {
		return "", err
	}
	if err := r.writeArchives(platforms, sums); err != nil {
		return "", err
	}
	return fleetCommit, r.writeChecksums()
}

// checkTag refuses to give a version a second content. To build a tagged release again is fine.
func (r *release) checkTag(tag, commit string) error {
	tagged, err := r.git("rev-parse", "--quiet", "--verify", "refs/tags/"+tag+"^{commit}")
	if err == nil && tagged != commit {
		return fmt.Errorf("the tag %s exists and names another commit, %s: want a new version", tag, tagged)
	}
	return nil
}

// writeChecksums writes what sha256sum -c reads.
func (r *release) writeChecksums() error {
	var sums []byte
	files := os.DirFS(r.dir)
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(files, name)
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(data), name)
		return err
	})
	if err != nil {
		return err
	}
	return writeFile(filepath.Join(r.dir, "SHA256SUMS"), sums)
}
