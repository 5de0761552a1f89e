package store

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
)

// A Repro describes one run so that it can be repeated: its scenario,
// parameters, choices and faults, and the expected violation.
type Repro struct {
	Version         int                 `json:"seedbed-repro"`
	runspec.RunSpec                     // with its plan, and all parameters: new defaults must not change the run
	Violation       *checkers.Violation `json:"violation"` // nil for a run without violation
	TraceHash       sim.Hash            `json:"traceHash"`
	Versions        Versions            `json:"versions"`
	Stated          runner.Values       `json:"setup,omitempty"` // the parameters that the Setup has stated by itself
	Nodes           []string            `json:"nodes,omitempty"` // their names, from node 1 on; nil for a bundled scenario, and before version 6
	Draws           []Draw              `json:"draws,omitempty"` // with which rapid has made the world, or nil
	Listed          *ListedRun          `json:"steps,omitempty"` // nil if it has none; it hides the field of RunSpec, which is nil
}

// A Draw is a value that a test has drawn from a generator of rapid.
type Draw struct {
	Label   string   `json:"label"`
	Value   string   `json:"value"`   // as rapid prints it
	Numbers []uint64 `json:"numbers"` // the random numbers from which the generator has made it
}

// Versions identifies the compiler and the code that created a repro. It matters only
// for runs with machines, whose programs do the same only with the same Go version and
// modules.
type Versions struct {
	Go      string `json:"go,omitempty"`      // such as "go1.26.0"
	Code    string `json:"code,omitempty"`    // version or revision of the main module, if known
	Modules string `json:"modules,omitempty"` // of a run with machines, such as "example.com/log@v1.2.1 example.com/tree@v0.3.0"
	Disk    int    `json:"disk,omitempty"`    // of the model of the disk; none before 2

	Platform string `json:"platform,omitempty"` // such as "linux/amd64"; up to version 4, a run of nodes may lack it
	Sources  string `json:"sources,omitempty"`  // a hash of the code of the run's test, if that was at hand

	Programs []guests.Build `json:"programs,omitempty"` // the binaries of a run with programs
	Postgres string         `json:"postgres,omitempty"` // of a run with a database, such as "15.18"
}

// NewRepro returns the repro of a run, and of its partner if it has one.
func NewRepro(r *runner.Result) *Repro {
	pair := r
	listed := listedRunOf(pair.Listed())
	r = pair.Planned()
	repro := &Repro{Version: ReproVersion, RunSpec: runspec.Of(r.Scenario, r.Config), TraceHash: r.Hash,
		Versions: VersionsOf(r)}
	repro.Parameters, repro.Plan, repro.LimitPlan = r.Values, r.Plan, false
	repro.Mixed = false  // the parameters name the profile
	repro.Guard = false  // the violation says whether the run needs it
	repro.WithoutC = nil // the versions say how each program was built
	if listed != nil {
		listed.Only = r.Config.Steps != nil
		repro.Listed, repro.Steps = listed, nil
	}
	if repro.Mistake == "" || r.Inventory().HasCode() { // no change of the code fixes an injected bug of nodes
		repro.Versions.Sources = origin.OwnSources()
	}
	if !pair.General() { // the code of a bundled scenario is not the user's to change
		repro.Nodes, repro.Stated = runspec.NodeNames(r.World), pair.OwnValues()
		listed.addKinds(pair.Listed())
	}
	if len(r.Violations) > 0 {
		repro.Violation = redacted(&r.Violations[0])
	}
	return repro
}

// VersionsOf returns the versions with which a run was made, without Sources, which take the go command.
func VersionsOf(r *runner.Result) Versions {
	v := Versions{Go: runtime.Version(), Code: CodeVersion(), Disk: DiskVersion, Platform: origin.PlatformOfNodes}
	info, ok := debug.ReadBuildInfo()
	inventory := r.Inventory()
	if ok && inventory.HasCode() {
		modules := make([]string, len(info.Deps))
		for i, m := range info.Deps {
			modules[i] = m.Path + "@" + m.Version
		}
		v.Modules = strings.Join(modules, " ")
		v.Platform = origin.Platform()
		v.Programs = inventory.Programs
	}
	v.Postgres = inventory.Postgres
	return v
}

// SamePrograms reports whether the programs are built from the same versions and with the same flags. Their own code
// may differ, as it does after a fix.
func (v Versions) SamePrograms(other Versions) bool {
	return slices.EqualFunc(v.Programs, other.Programs, func(a, b guests.Build) bool {
		a.Sources = b.Sources
		return a == b || a.Go == "" && b.Go == "" // see OtherNativeFiles
	})
}

// OtherNativeFiles returns the names of the executables, scripts and libraries of native programs that only one of two
// runs has, or that have other contents in them.
func (v Versions) OtherNativeFiles(other Versions) (names []string) {
	own, others := v.nativeFiles(), other.nativeFiles()
	for _, file := range slices.Concat(own, others) {
		name := file[:max(strings.LastIndex(file, "@"), 0)]
		if slices.Contains(own, file) != slices.Contains(others, file) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func (v Versions) nativeFiles() (files []string) {
	for _, b := range v.Programs {
		files = append(files, b.NativeFiles()...)
	}
	return files
}

// CodeVersion returns the version or revision of the main module, "" if it is not known.
func CodeVersion() string {
	info := module.Info()
	revision := module.Setting(info, "vcs.revision")
	version := cmp.Or(fmt.Sprintf("%.12s", revision), info.Main.Version)
	if module.Setting(info, "vcs.modified") == "true" {
		version += " (modified)"
	}
	return version
}

// Config returns the configuration of the run.
func (r *Repro) Config() runner.Config {
	config := r.RunSpec.Config()
	if config.Plan == nil {
		config.Plan = faults.Plan{} // no faults; nil would draw a plan
	}
	config.Guard = config.Guard || r.Violation != nil && r.Violation.Guarded()
	if r.Violation != nil {
		config.LookFor(r.Violation)
	}
	for _, b := range r.Versions.Programs {
		if b.Go != "" && !b.Cgo {
			config.WithoutC = append(slices.Clip(config.WithoutC), b.Package)
		}
	}
	return config
}

// Reported returns the configuration of the run that a report tells: that of the list of steps, if there is one.
func (r *Repro) Reported() runner.Config {
	if r.Listed == nil {
		return r.Config()
	}
	return r.Listed.ApplyTo(r.Config())
}

// ReportedHash returns the trace hash of that run.
func (r *Repro) ReportedHash() sim.Hash {
	if r.Listed == nil {
		return r.TraceHash
	}
	return r.Listed.TraceHash
}

// DiskVersion is that of the model of the disk. Files without one are from version 1, which could leave states that
// ext4 can't.
const DiskVersion = 2
