package course

import (
	"cmp"
	"context"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/teach/source"
)

// Prepare fills the caches of the go command with all that the checks of lessons need besides the learner's code. It
// writes a package into the place, which must be an empty directory in the module of the lessons.
func Prepare(ctx context.Context, place source.Place) error {
	imports, err := importsOfLessons()
	if err != nil {
		return err
	}
	code := "package prepare\n\nimport (\n\t_ " + strings.Join(imports, "\n\t_ ") + "\n)\n"
	if err := os.WriteFile(filepath.Join(place.Dir, "prepare_test.go"), []byte(code), 0o666); err != nil {
		return err
	}
	// The cache has each package for certain flags, and go test also vets it. So only the command of a check will do.
	output, err := worldsCommand(ctx, place).CombinedOutput()
	if err != nil {
		return cmp.Or(ctx.Err(), fmt.Errorf("go test in %s: %w\n%s", place.Dir, err, output))
	}
	return nil
}

// importsOfLessons returns the quoted paths that the worlds, skeletons and solutions import.
func importsOfLessons() (paths []string, err error) {
	for _, l := range Lessons() {
		texts := []string{l.Worlds()}
		for _, name := range slices.Concat(l.codeIn("."), l.codeIn("_skeleton")) {
			texts = append(texts, l.text(name))
		}
		for _, text := range texts {
			file, err := parser.ParseFile(token.NewFileSet(), l.ID, text, parser.ImportsOnly)
			if err != nil {
				return nil, err
			}
			for _, spec := range file.Imports {
				paths = append(paths, spec.Path.Value)
			}
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths), nil
}
