package explore

import (
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/guest/child"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A Repro describes one run so that it can be repeated: its scenario,
// parameters, choices and faults, and the expected violation.
type Repro struct {
	Version   int                 `json:"seedbed-repro"`
	RunSpec                       // with its plan, and all parameters: new defaults must not change the run
	Violation *checkers.Violation `json:"violation"` // nil for a run without violation
	TraceHash sim.Hash            `json:"traceHash"`
	Versions  Versions            `json:"versions"`
}

// Versions identifies the compiler and the code that created a repro. It matters only
// for runs with machines, whose programs do the same only with the same Go version and
// modules.
type Versions struct {
	Go      string `json:"go,omitempty"`      // such as "go1.26.0"
	Code    string `json:"code,omitempty"`    // version or revision of the main module, if known
	Modules string `json:"modules,omitempty"` // of a run with machines, such as "example.com/log@v1.2.1 example.com/tree@v0.3.0"
	Disk    int    `json:"disk,omitempty"`    // of the model of the disk; none before 2

	Programs []child.Build `json:"programs,omitempty"` // the binaries of a run with programs
}

// NewRepro returns the repro of a run.
func NewRepro(r *scenarios.Result) *Repro {
	repro := &Repro{Version: ReproVersion, RunSpec: SpecOf(r.Scenario, r.Config), TraceHash: r.Hash,
		Versions: currentVersions(r)}
	repro.Parameters, repro.Plan, repro.LimitPlan = r.Values, r.Plan, false
	repro.Mixed = false // the parameters name the profile
	repro.Guard = false // the violation says whether the run needs it
	if len(r.Violations) > 0 {
		repro.Violation = &r.Violations[0]
	}
	return repro
}

func currentVersions(r *scenarios.Result) Versions {
	v := Versions{Go: runtime.Version(), Code: CodeVersion(), Disk: diskVersion}
	info, ok := debug.ReadBuildInfo()
	if ok && (r.World.HasMachines() || hasPrograms(r)) {
		modules := make([]string, len(info.Deps))
		for i, m := range info.Deps {
			modules[i] = m.Path + "@" + m.Version
		}
		v.Modules = strings.Join(modules, " ")
		v.Programs = child.Of(r.World.Context()).Builds()
	}
	return v
}

// samePrograms reports whether the programs are built from the same versions and with the same flags. Their own code
// may differ, as it does after a fix.
func (v Versions) samePrograms(other Versions) bool {
	return slices.EqualFunc(v.Programs, other.Programs, func(a, b child.Build) bool {
		a.Sources = b.Sources
		return a == b
	})
}

// hasCgo reports whether this program was built with cgo. The second build for machines has none, so it can have other
// code than the first.
func hasCgo() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "CGO_ENABLED", Value: "1"})
}

// CodeVersion returns the version or revision of the main module, "" if it is not known.
func CodeVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	version := info.Main.Version
	for _, setting := range info.Settings {
		switch {
		case setting.Key == "vcs.revision":
			version = setting.Value[:min(12, len(setting.Value))]
		case setting.Key == "vcs.modified" && setting.Value == "true":
			version += " (modified)"
		}
	}
	return version
}

// Config returns the configuration of the run.
func (r *Repro) Config() scenarios.Config {
	config := r.RunSpec.Config()
	if config.Plan == nil {
		config.Plan = faults.Plan{} // no faults; nil would draw a plan
	}
	config.Guard = config.Guard || r.Violation != nil && r.Violation.Guarded()
	return config
}
