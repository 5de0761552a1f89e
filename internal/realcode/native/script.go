//go:build linux && (amd64 || arm64)

//seedbed:allow it looks for programs of the computer

package native

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// interpreters are for scripts whose first line names none.
var interpreters = map[string]string{".py": "python3", ".js": "node", ".mjs": "node", ".cjs": "node"}

// interpreterOf returns the executable that runs a script, and its arguments before the script's path. Head is the
// beginning of the script.
func interpreterOf(ctx context.Context, script, head, directories string) ([]string, error) {
	line, _, _ := strings.Cut(strings.TrimPrefix(head, "\ufeff"), "\n")
	line, named := strings.CutPrefix(line, "#!")
	if !named {
		line = interpreters[filepath.Ext(script)]
	}

	// The program env would start the interpreter with exec, which no simulated process can. So its work is done here.
	words := strings.Fields(line)
	if len(words) > 0 && filepath.Base(words[0]) == "env" {
		words = words[1:]
	}
	if len(words) > 0 && words[0] == "-S" {
		words = words[1:]
	}
	if len(words) == 0 {
		return nil, obstaclef(`can't be loaded, since %s is neither an executable nor a script that begins with "#!"`, script)
	}

	path := words[0]
	if !filepath.IsAbs(path) {
		path = lookPath(path, directories)
	}
	head, err := readHead(path)
	if err != nil {
		return nil, obstaclef("can't be loaded, since its interpreter %s is not installed", words[0])
	}
	if !isELF(head) {
		path, err = behindShim(ctx, path, filepath.Dir(script))
	}
	return slices.Concat([]string{path}, words[1:]), err
}

var (
	pythonName = regexp.MustCompile(`^python[\d.]*$`)
	nodeName   = regexp.MustCompile(`^node(js)?$`)
)

// questionFor returns the arguments with which an interpreter prints its own path, or nil if its name is not known.
func questionFor(interpreter string) []string {
	name := filepath.Base(interpreter)
	switch {
	case pythonName.MatchString(name):
		return []string{"-c", "import sys; print(sys.executable)"}
	case nodeName.MatchString(name):
		return []string{"-p", "process.execPath"}
	}
	return nil
}

// behindShim returns the interpreter that a script of a version manager, such as pyenv, chooses in a directory. After an
// error it returns the shim.
func behindShim(ctx context.Context, shim, dir string) (string, error) {
	question := questionFor(shim)
	if question == nil {
		return shim, obstaclef("can't be loaded, since its interpreter %s is a script too: name the real one", shim)
	}
	ask := exec.CommandContext(ctx, shim, question...)
	ask.Dir = dir
	answer, err := ask.Output()
	path := strings.TrimSpace(string(answer))
	if err == nil {
		_, err = os.Stat(path)
	}
	if err != nil && ctx.Err() == nil {
		return shim, obstaclef("can't be loaded, since %s does not say where the real interpreter is: %v", shim, err)
	}
	return path, ctx.Err()
}
