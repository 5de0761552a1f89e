// Package module knows the path of Seedbed's module, and which version of it this program has.
package module

import (
	"cmp"
	"reflect"
	"regexp"
	"runtime/debug"
	"strings"
)

// Path is the path of the module. It is derived from the code, so it is right after scripts/rename-module too.
var Path = strings.TrimSuffix(reflect.TypeFor[Build]().PkgPath(), "/internal/base/module")

// Devel is the version of code that the go command knows no version of.
const Devel = "(devel)"

// commit is set by the linker for the archives of a release. They are built from the module, which records no commit.
var commit string

// A Build says which code of a module is in a program.
type Build struct {
	Version  string `json:"version"`
	Commit   string `json:"commit,omitempty"`
	Modified bool   `json:"modified,omitempty"` // the work tree had changes that were not committed
}

func (b Build) String() string {
	switch {
	case b.Commit == "":
		return b.Version
	case b.Modified:
		return b.Version + ", commit " + b.Commit + " with changes"
	default:
		return b.Version + ", commit " + b.Commit
	}
}

// Info returns the build information of this program. It is empty if the go command has not built the program.
func Info() *debug.BuildInfo {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info
	}
	return new(debug.BuildInfo)
}

// Find returns the module that a program has for a path, after replacements. It is empty if there is none.
func Find(info *debug.BuildInfo, path string) debug.Module {
	for _, m := range append([]*debug.Module{&info.Main}, info.Deps...) {
		switch {
		case m.Path != path:
		case m.Replace != nil:
			return *m.Replace
		default:
			return *m
		}
	}
	return debug.Module{}
}

// Bundled reports whether the main package of a program comes with Seedbed.
func Bundled(info *debug.BuildInfo) bool {
	return info.Main.Path == Path || info.Main.Path == Path+"/fleet"
}

// Seedbed returns the build of Seedbed that is in a program.
func Seedbed(info *debug.BuildInfo) Build {
	b := versioned(Find(info, Path).Version)
	if commit != "" {
		b.Commit = commit
	}
	if Bundled(info) { // the repository of any other program is not Seedbed's
		b.stamp(info)
	}
	return b
}

// Main returns the build of the module with the main package of a program.
func Main(info *debug.BuildInfo) Build {
	b := versioned(Find(info, info.Main.Path).Version)
	b.stamp(info)
	return b
}

func versioned(version string) Build {
	if version == "" {
		return Build{Version: Devel}
	}
	return Build{Version: version, Commit: CommitIn(version)}
}

// CommitIn returns the commit that a pseudo-version names, and "" for other versions.
func CommitIn(version string) string {
	if pseudo := regexp.MustCompile(`[-.]\d{14}-([0-9a-f]{12})(\+|$)`).FindStringSubmatch(version); pseudo != nil {
		return pseudo[1]
	}
	return ""
}

// stamp adds what the go command has recorded about the work tree.
func (b *Build) stamp(info *debug.BuildInfo) {
	b.Commit = cmp.Or(Setting(info, "vcs.revision"), b.Commit)
	b.Modified = Setting(info, "vcs.modified") == "true"
}

// Setting returns a setting with which a program was built, such as "-tags", or "" if that is not recorded.
func Setting(info *debug.BuildInfo, key string) string {
	for _, s := range info.Settings {
		if s.Key == key {
			return s.Value
		}
	}
	return ""
}
