//seedbed:allow it looks for programs of the computer

package pgserver

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"seedbed.example/internal/base/testinputs"
)

// variable names the directory with the programs of PostgreSQL.
const variable = "SEEDBED_POSTGRES"

// oldest is the first major version with all that the shim needs.
const oldest = 15

const howToInstall = `Install it, for example with "apt-get install postgresql" or "conda install -c conda-forge ` +
	`postgresql". No server needs to run. If its programs are not in your PATH, set ` + variable + ` to their directory`

// An installation is the directory with the programs of one version.
type installation struct {
	dir     string
	version string // such as "15.18"
	major   int
}

var versionLine = regexp.MustCompile(`\(PostgreSQL\) ((\d+)\S*)`)

// Installed returns the directory with the programs of PostgreSQL, and the IDs under which a server runs.
func Installed() (dir string, uid, gid int, err error) {
	found, err := findInstallation()
	if err != nil {
		return "", 0, 0, err
	}
	uid, gid, err = serverAccount()
	return found.dir, uid, gid, err
}

// chosenDirectory returns the value of the variable. Tests of one process may set different ones.
func chosenDirectory() string { return os.Getenv(variable) }

func findInstallation() (installation, error) {
	if dir := chosenDirectory(); dir != "" {
		found, err := examine(dir)
		if err != nil {
			return found, fmt.Errorf("%s=%s: %w", variable, dir, err)
		}
		return found, nil
	}
	if path, err := exec.LookPath("postgres"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil {
			if found, err := examine(filepath.Dir(path)); err == nil {
				return found, nil
			}
		}
	}
	testinputs.Files("/usr/lib/postgresql") // which changes when Debian installs another version
	var all []installation
	var refused error
	for _, pattern := range []string{
		"/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin", "/usr/libexec/postgresql[0-9]*", "/usr/local/pgsql/bin",
	} {
		dirs, _ := filepath.Glob(pattern)
		for _, dir := range dirs {
			if found, err := examine(dir); err == nil {
				all = append(all, found)
			} else {
				refused = errors.Join(refused, fmt.Errorf("%s: %w", dir, err))
			}
		}
	}
	if len(all) == 0 {
		missing := fmt.Errorf("the server of PostgreSQL %d or later is not installed. %s", oldest, howToInstall)
		return installation{}, errors.Join(missing, refused)
	}
	return slices.MaxFunc(all, func(a, b installation) int { return cmp.Compare(a.major, b.major) }), nil
}

func examine(dir string) (found installation, err error) {
	if found.dir, err = filepath.Abs(dir); err != nil {
		return found, err
	}
	for _, name := range []string{"postgres", "initdb", "psql"} {
		if _, err := exec.LookPath(filepath.Join(found.dir, name)); err != nil {
			return found, fmt.Errorf("it has no program %s: want a directory such as /usr/lib/postgresql/17/bin", name)
		}
	}
	testinputs.Files(filepath.Join(found.dir, "postgres"))
	output, err := exec.Command(filepath.Join(found.dir, "postgres"), "--version").CombinedOutput()
	match := versionLine.FindSubmatch(output)
	if match == nil {
		return found, errors.Join(fmt.Errorf("postgres --version has printed %q: want a version", output), err)
	}
	found.version = string(match[1])
	if found.major, _ = strconv.Atoi(string(match[2])); found.major < oldest {
		return found, fmt.Errorf("it has PostgreSQL %s: want %d or later", found.version, oldest)
	}
	return found, nil
}

// statisticsTimeout returns the number of IDLE_STATS_UPDATE_TIMEOUT, which depends on earlier sessions of a backend.
func (i installation) statisticsTimeout() int32 {
	if i.major < 17 {
		return 9
	}
	return 10
}
