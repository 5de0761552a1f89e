package cli

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/testrun"
)

// testObject is a replay with go test as JSON.
type testObject struct {
	Test    string           `json:"test"`
	Dir     string           `json:"dir"`
	Verdict checkers.Verdict `json:"verdict"`
	Output  string           `json:"output"`
}

// replayTest runs the file with go test and passes its output on.
func (a *app) replayTest(c *cobra.Command, file testrun.File, outputs outputs) error {
	if outputs.html != "" {
		return errors.New("--html: not available for files of Go tests; use go test -artifacts")
	}
	if _, err := os.Stat(file.Path); err != nil {
		return err
	}
	test := file.Command(c.Context())
	var output bytes.Buffer
	if outputs.trace != "" {
		trace, err := filepath.Abs(outputs.trace)
		if err != nil {
			return err
		}
		test.Env = append(os.Environ(), "SEEDBED_TRACE="+trace)
	}
	test.Stdout, test.Stderr = &output, &output
	if !a.json() {
		test.Stdout, test.Stderr = io.MultiWriter(a.rawOut, &output), a.rawErr
	}
	verdict, err := file.Run(test, &output)
	if err != nil {
		return err
	}
	object := testObject{Test: file.Test, Dir: file.Dir, Verdict: verdict, Output: output.String()}
	a.exitWith(object.Verdict)
	if a.json() {
		a.print(object)
	}
	return nil
}
