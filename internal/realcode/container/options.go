package container

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/goflags"
)

// Options are the flags of the command simtest that are about the container.
type Options struct {
	engine    string   // "" for the first that is running
	image     string   // "" for that of the user's Go
	variables []string // each NAME or NAME=VALUE
	dirs      []string // to share besides those that are found; absolute
	ofTests   []string // the flags that the tests define too, and which remain theirs
}

// TakeFlags removes those flags from the arguments of go test, which runs in the current directory. The options are
// nil if there is none of them.
func TakeFlags(ctx context.Context, args []string) (o *Options, rest []string, err error) {
	return takeFlags(args, gocmd.TestFlags(ctx, args, "container", "container-image", "container-env", "container-dir"))
}

func takeFlags(args, ofTests []string) (o *Options, rest []string, err error) {
	o = &Options{ofTests: ofTests}
	var images, dirs []string
	if !slices.Contains(ofTests, "container-image") {
		images, args = goflags.Take(args, "container-image")
	}
	if !slices.Contains(ofTests, "container-env") {
		o.variables, args = goflags.Take(args, "container-env")
	}
	if !slices.Contains(ofTests, "container-dir") {
		dirs, args = goflags.Take(args, "container-dir")
	}
	for _, image := range images {
		if image == "" || strings.HasPrefix(image, "-") {
			return nil, nil, fmt.Errorf("-container-image %q: want an image, such as golang:1.27", image)
		}
		o.image = image
	}
	for _, variable := range o.variables {
		if variable == "" || strings.ContainsAny(variable[:1], "-=./") {
			return nil, nil, fmt.Errorf("-container-env %q: want NAME or NAME=VALUE", variable)
		}
	}
	for _, dir := range dirs {
		if !isDir(dir) {
			return nil, nil, fmt.Errorf("-container-dir %q: want a directory that exists, such as a second checkout", dir)
		}
		dir, err := filepath.Abs(dir) // a command that repeats a failure may run elsewhere
		if err != nil {
			return nil, nil, err
		}
		o.dirs = append(o.dirs, dir)
	}
	wanted := len(images)+len(o.variables)+len(o.dirs) > 0
	for i, arg := range args {
		if goflags.Name(arg) == "args" {
			rest = append(rest, args[i:]...)
			break
		}
		if goflags.Name(arg) != "container" || slices.Contains(ofTests, "container") {
			rest = append(rest, arg)
			continue
		}
		_, value, hasValue := strings.Cut(arg, "=")
		switch {
		case !hasValue && i+1 < len(args) && slices.Contains(engineNames(), args[i+1]):
			return nil, nil, fmt.Errorf("-container %s: write -container=%[1]s", args[i+1])
		case slices.Contains(engineNames(), value):
			o.engine = value
		case hasValue && value != "true" && value != "false":
			return nil, nil, fmt.Errorf("%s: want docker or podman. An image follows -container-image, "+
				"and a flag of your tests with this name follows -args", arg)
		}
		wanted = value != "false"
	}
	if !wanted {
		return nil, rest, nil
	}
	return o, rest, nil
}

// flags returns those of a command that repeats a failure. Such a command sets Seedbed's variables itself.
func (o *Options) flags() []string {
	var flags []string
	switch {
	case o.engine != "":
		flags = []string{"-container=" + o.engine}
	case !slices.Contains(o.ofTests, "container"):
		flags = []string{"-container"}
	}
	if o.image != "" {
		flags = append(flags, "-container-image", o.image)
	}
	for _, variable := range o.variables {
		if !strings.HasPrefix(variable, "SEEDBED_") {
			flags = append(flags, "-container-env", variable)
		}
	}
	for _, dir := range o.dirs {
		flags = append(flags, "-container-dir", filepath.ToSlash(dir))
	}
	return flags
}
