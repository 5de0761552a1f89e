package container

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/goflags"
)

// What the container gets from the host, and which of it names files.
const (
	goSettings     = "GOPROXY GOPRIVATE GONOPROXY GOSUMDB GONOSUMDB GOINSECURE GOEXPERIMENT"
	otherVariables = "CGO_ENABLED GODEBUG GOGC GOMAXPROCS GOMEMLIMIT GORACE GOTRACEBACK GOWORK"
	hostPrograms   = "SEEDBED_POSTGRES SEEDBED_REDIS"
	fileVariables  = "SEEDBED_TRACE SEEDBED_SUMMARY SEEDBED_COUNTS SEEDBED_DISKS SEEDBED_DOCTOR_OUT SEEDBED_SCHEDULE GOWORK GOMODCACHE"
	fileFlags      = "o outputdir modfile coverprofile cpuprofile memprofile blockprofile mutexprofile trace"
	patternFlags   = "run skip bench fuzz list"
)

func among(list, name string) bool { return slices.Contains(strings.Fields(list), name) }

// arguments returns those of go test for the container, and shares the directories of the files that they name.
func (p *project) arguments(args []string) []string {
	translated := slices.Clone(args)
	for i := 0; i < len(args) && goflags.Name(args[i]) != "args"; i++ {
		name := goflags.Name(args[i])
		flag, value, hasValue := strings.Cut(args[i], "=")
		switch {
		case among(fileFlags, name) && hasValue:
			translated[i] = flag + "=" + p.file(value)
		case among(fileFlags, name) && i+1 < len(args):
			i++
			translated[i] = p.file(args[i])
		case among(patternFlags, name) && !hasValue:
			i++ // its backslashes separate no directories
		case strings.HasPrefix(args[i], "."): // packages
			translated[i] = filepath.ToSlash(args[i])
		case filepath.VolumeName(args[i]) != "" && filepath.IsAbs(args[i]):
			translated[i] = placeOf(filepath.ToSlash(args[i]))
		}
	}
	return translated
}

// file shares the directory of a file, and returns the name of the file in the container.
func (p *project) file(name string) string {
	if filepath.IsLocal(name) || name == "" {
		return filepath.ToSlash(name)
	}
	place := p.mounts.addPath(absolute(p.dir, name))
	if os.IsPathSeparator(name[len(name)-1]) { // for -o, that means a directory
		place += "/"
	}
	return place
}

// variables returns those of the container, and shares the directories of the files that they name.
func (p *project) variables(environment, asked []string) map[string]string {
	values := map[string]string{"GOMODCACHE": p.goEnv["GOMODCACHE"], "GOTOOLCHAIN": p.goVersion}
	for name := range strings.FieldsSeq(goSettings) {
		values[name] = p.goEnv[name]
	}
	// Git refuses a repository that seems to be another user's, or whose main work tree is not there.
	values["GOFLAGS"] = "-buildvcs=false"
	for _, flag := range p.arguments(goflags.Words(p.goEnv["GOFLAGS"])) {
		word, _ := goflags.Quote(flag) // it comes from GOFLAGS, so it can be quoted
		values["GOFLAGS"] += " " + word
	}
	for _, setting := range environment {
		name, value, _ := strings.Cut(setting, "=")
		forTests := strings.HasPrefix(name, "SEEDBED_") || strings.HasPrefix(name, "RAPID_") || among(otherVariables, name)
		if forTests && !among(hostPrograms, name) || slices.Contains(asked, name) {
			values[name] = value
		}
	}
	for _, setting := range asked {
		if name, value, ok := strings.Cut(setting, "="); ok {
			values[name] = value
		}
	}

	for name, value := range values {
		if among(fileVariables, name) {
			values[name] = p.fileOfTest(value)
		}
	}
	for parameter := range strings.FieldsSeq(values["SEEDBED_SET"]) {
		if plan, ok := strings.CutPrefix(parameter, "faults="); ok {
			values["SEEDBED_SET"] = strings.Replace(values["SEEDBED_SET"], parameter, "faults="+p.fileOfTest(plan), 1)
		}
	}
	return values
}

// fileOfTest is like file for a name that may be relative to the directory of each package.
func (p *project) fileOfTest(name string) string {
	if filepath.IsAbs(name) {
		return p.mounts.addPath(name)
	}
	return filepath.ToSlash(name)
}
