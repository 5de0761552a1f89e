package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
	"golang.org/x/mod/sumdb/dirhash"
	modzip "golang.org/x/mod/zip"
)

// writeModule writes the module in a directory of a commit as a Go proxy serves it, and returns its lines for go.sum.
// Its content is what the go command makes of the tag, so both have the same checksum.
func (r *release) writeModule(dir, commit string) (sums string, err error) {
	m := module.Version{Path: path.Join(r.path, dir), Version: r.version}
	fmt.Fprintf(r.out, "packing %v\n", m)
	// CreateFromVCS of package zip does the same, but not in a linked work tree.
	data, err := output(r.command("git", "-c", "core.autocrlf=input", "-c", "core.eol=lf",
		"archive", "--format=zip", "-0", commit))
	if err != nil {
		return "", err
	}
	tree, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return "", err
	}
	var files []modzip.File
	for _, f := range tree.File {
		name, inside := strings.CutPrefix(f.Name, strings.TrimPrefix(dir+"/", "/"))
		if !f.Mode().IsDir() && (inside || f.Name == "LICENSE") { // nested modules get the license of the repository
			files = append(files, gitFile{name, f})
		}
	}
	var packed bytes.Buffer
	if err := modzip.Create(&packed, m, files); err != nil {
		return "", err
	}
	goMod, err := fs.ReadFile(tree, path.Join(dir, "go.mod"))
	if err != nil {
		return "", err
	}
	escapedPath, pathErr := module.EscapePath(m.Path)
	escapedVersion, err := module.EscapeVersion(m.Version)
	if err := errors.Join(pathErr, err); err != nil {
		return "", err
	}
	base := filepath.Join(r.dir, "proxy", filepath.FromSlash(escapedPath), "@v", escapedVersion)
	info := fmt.Appendf(nil, `{"Version":%q,"Time":%q}`+"\n", m.Version, r.time.Format(time.RFC3339))
	if err := errors.Join(
		writeFile(base+".zip", packed.Bytes()), writeFile(base+".mod", goMod), writeFile(base+".info", info),
		writeFile(filepath.Join(filepath.Dir(base), "list"), []byte(m.Version+"\n")),
	); err != nil {
		return "", err
	}
	zipSum, zipErr := dirhash.HashZip(base+".zip", dirhash.Hash1)
	modSum, err := dirhash.Hash1([]string{"go.mod"}, func(string) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(goMod)), nil
	})
	return fmt.Sprintf("%s %s %s\n%[1]s %[2]s/go.mod %[4]s\n", m.Path, m.Version, zipSum, modSum), errors.Join(zipErr, err)
}

// A gitFile is a file of a commit, with its path in a module.
type gitFile struct {
	path string
	*zip.File
}

func (f gitFile) Path() string                { return f.path }
func (f gitFile) Lstat() (fs.FileInfo, error) { return f.FileInfo(), nil }

// commitFleet makes the commit for the tag of the fleet, which is on no branch. It follows that of the release, and in
// it the fleet requires the release and has no replace, which go install refuses. On the branch the fleet keeps its
// replace and the version v0.0.0, because modules that use it from a clone require that version.
func (r *release) commitFleet(sums string) (string, error) {
	goMod, err := r.goMod("fleet/go.mod")
	if err != nil {
		return "", err
	}
	if err := errors.Join(goMod.DropReplace(r.path, ""), goMod.AddRequire(r.path, r.version)); err != nil {
		return "", err
	}
	if goMod.Cleanup(); len(goMod.Replace)+len(goMod.Exclude) > 0 {
		return "", errors.New("fleet/go.mod replaces or excludes another module, so go install would refuse it")
	}
	goSum, err := r.git("show", r.commit+":fleet/go.sum")
	if err != nil {
		return "", err
	}
	sumLines := slices.Collect(strings.Lines(strings.TrimPrefix(goSum+"\n", "\n") + sums))
	slices.SortStableFunc(sumLines, func(a, b string) int {
		return strings.Compare(strings.Fields(a)[0], strings.Fields(b)[0])
	})
	// With the name and time of the release's commit, the same release gives the same commit.
	identity, err := r.git("show", "--no-patch", "--no-show-signature", "--date=raw", "--format="+
		"GIT_AUTHOR_NAME=%cn%nGIT_AUTHOR_EMAIL=%ce%nGIT_AUTHOR_DATE=@%cd%n"+
		"GIT_COMMITTER_NAME=%cn%nGIT_COMMITTER_EMAIL=%ce%nGIT_COMMITTER_DATE=@%cd", r.commit)
	env := append(strings.Split(identity, "\n"), "GIT_INDEX_FILE="+filepath.Join(r.scratch, "index"))
	git := func(input string, args ...string) (printed string) { // does nothing after an error
		if err == nil {
			c := r.command("git", args...)
			c.Env, c.Stdin = append(c.Environ(), env...), strings.NewReader(input)
			printed, err = line(c)
		}
		return printed
	}
	git("", "read-tree", r.commit)
	for name, text := range map[string]string{
		"fleet/go.mod": string(modfile.Format(goMod.Syntax)), "fleet/go.sum": strings.Join(sumLines, ""),
	} {
		git("", "update-index", "--cacheinfo", "100644", git(text, "hash-object", "-w", "--stdin"), name)
	}
	message := "Require " + r.version + " in the fleet\n\nThe go command installs no module that has a replace.\n"
	commit := git(message, "commit-tree", "--no-gpg-sign", "-p", r.commit, git("", "write-tree"))
	return commit, err
}

// goMod returns a go.mod of the release's commit.
func (r *release) goMod(name string) (*modfile.File, error) {
	text, err := output(r.command("git", "show", r.commit+":"+name))
	if err != nil {
		return nil, err
	}
	return modfile.Parse(name, text, nil)
}
