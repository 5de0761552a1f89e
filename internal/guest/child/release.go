//go:build linux && (amd64 || arm64)

package child

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"seedbed.example/internal/base/cachedir"
)

// exactVersion matches the versions that always mean the same code.
var exactVersion = regexp.MustCompile(`^(v\d+\.\d+\.\d+.*|[0-9a-f]{12,40})$`)

// useRelease makes the builder work in a module that requires only a released package. Unlike go install, that also
// works if the package's module has replace directives, as those of etcd and NSQ have.
func (b *builder) useRelease(target, version, givenDirectory string) error {
	release := target + "@" + version
	switch {
	case givenDirectory != "":
		return fmt.Errorf("Command.Dir has no effect on %s: leave out the directory or the version", release)
	case !exactVersion.MatchString(version):
		return fmt.Errorf("%s can mean other code tomorrow: want a version such as v1.2.3, or a commit", release)
	}
	b.Env = append(b.Env, "GOFLAGS=-mod=mod", "GOWORK=off", "GOTOOLCHAIN=local")
	b.Dir = filepath.Join(b.Toolchain.Cache, fmt.Sprintf("release-%.8x", sha256.Sum256([]byte(release+b.Toolchain.Version))))
	// If go.mod has lost a line, the go command silently takes the latest version.
	checksum := b.releaseChecksum()
	if checksum.Matches() {
		return nil
	}
	temporary, err := os.MkdirTemp(b.Toolchain.Cache, "new-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temporary)
	if err := b.require(temporary, target, version); err != nil {
		return fmt.Errorf("%s: %w", release, err)
	}
	if err := os.MkdirAll(b.Dir, 0o777); err != nil {
		return err
	}
	for _, file := range checksum.Files { // other processes may put the same files there
		if err := os.Rename(filepath.Join(temporary, filepath.Base(file)), file); err != nil {
			return err
		}
	}
	return checksum.Save()
}

func (b *builder) releaseChecksum() cachedir.Checksum {
	return cachedir.Checksum{
		Path:  filepath.Join(b.Dir, "checksum"),
		Files: []string{filepath.Join(b.Dir, "go.sum"), filepath.Join(b.Dir, "go.mod")},
	}
}

// require writes such a module into a directory.
func (b *builder) require(directory, target, version string) error {
	if _, err := b.run(directory, "mod", "init", "release"); err != nil {
		return err
	}
	var released moduleFile
	if file := b.findModuleFile(directory, target, version); file != "" { // otherwise go get says what is wrong
		text, err := b.run(directory, "mod", "edit", "-json", file)
		if err != nil {
			return err
		}
		if err := json.Unmarshal([]byte(text), &released); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	for _, args := range [][]string{released.editModules(), {"get", target + "@" + version}, released.editGODEBUG()} {
		if _, err := b.run(directory, args...); err != nil {
			return err
		}
	}
	return nil
}

// findModuleFile returns the go.mod file of the module that has a released package, or "".
func (b *builder) findModuleFile(directory, target, version string) string {
	for module := target; module != "." && module != "/"; module = path.Dir(module) {
		if file, err := b.run(directory, "list", "-m", "-f={{.GoMod}}", module+"@"+version); err == nil {
			return file
		}
	}
	return ""
}

// A moduleFile has the directives of a go.mod file that count only in the main module, which for the users of a release
// is the released one.
type moduleFile struct {
	Go      string
	GoDebug []struct{ Key, Value string }
	Exclude []moduleVersion
	Replace []struct{ Old, New moduleVersion }
}

type moduleVersion struct{ Path, Version string }

func (m moduleVersion) String() string { return strings.TrimSuffix(m.Path+"@"+m.Version, "@") }

// editModules returns the arguments of the go command that copy the choice of modules. They leave out a replacement by
// a directory: that is not in the release, and the required version has the same code.
func (f *moduleFile) editModules() []string {
	args := []string{"mod", "edit", "-fmt"}
	for _, m := range f.Exclude {
		args = append(args, fmt.Sprint("-exclude=", m))
	}
	for _, r := range f.Replace {
		if r.New.Version != "" {
			args = append(args, fmt.Sprintf("-replace=%v=%v", r.Old, r.New))
		}
	}
	return args
}

// editGODEBUG returns the arguments of the go command that copy the defaults of GODEBUG.
func (f *moduleFile) editGODEBUG() []string {
	minor := 0
	_, _ = fmt.Sscanf(f.Go, "1.%d", &minor) // old modules name no version
	const firstWithDefaults = 20
	args := []string{"mod", "edit", fmt.Sprintf("-godebug=default=go1.%d", max(minor, firstWithDefaults))}
	for _, setting := range f.GoDebug {
		args = append(args, "-godebug="+setting.Key+"="+setting.Value)
	}
	return args
}
