package releases

import (
	"fmt"

	"seedbed.example/internal/base/gocmd"
)

// This file copies the directives of a go.mod that count only in the main module, which for the users of a release is the
// released one.

// editModules returns the arguments of the go command that copy the choice of modules. They leave out a replacement by
// a directory: that is not in the release, and the required version has the same code.
func editModules(f gocmd.ModFile) []string {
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
func editGODEBUG(f gocmd.ModFile) []string {
	minor := 0
	_, _ = fmt.Sscanf(f.Go, "1.%d", &minor) // old modules name no version
	const firstWithDefaults = 20
	args := []string{"mod", "edit", fmt.Sprintf("-godebug=default=go1.%d", max(minor, firstWithDefaults))}
	for _, setting := range f.GoDebug {
		args = append(args, "-godebug="+setting.Key+"="+setting.Value)
	}
	return args
}
