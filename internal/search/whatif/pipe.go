package whatif

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"slices"
)

// A test has the code, and the command has the web server, which would take seconds to compile for every test. So the command
// writes requests to the standard input of the test, each on a line, and reads the answers from its standard output.

// marker begins an answer there. Other lines are the test's own.
var marker = []byte("\x1eseedbed-answer ")

// Serve answers requests until they end.
func (s *Session) Serve(ctx context.Context, requests io.Reader, answers io.Writer) error {
	for lines := bufio.NewReader(requests); ; {
		line, err := lines.ReadBytes('\n')
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		if _, err := answers.Write(slices.Concat(marker, s.Answer(ctx, line), []byte("\n"))); err != nil {
			return err
		}
	}
}

// Ask sends a request to a process that calls [Session.Serve], and returns the answer. Its other output goes to rest.
func Ask(request []byte, requests io.Writer, answers *bufio.Reader, rest io.Writer) ([]byte, error) {
	// If the process has ended, its output says why.
	_, _ = requests.Write(append(bytes.ReplaceAll(request, []byte("\n"), []byte(" ")), '\n'))
	for {
		line, err := answers.ReadBytes('\n')
		own, answer, isAnswer := bytes.Cut(line, marker)
		_, _ = rest.Write(own)
		if err != nil {
			return nil, err
		}
		if isAnswer {
			return answer, nil
		}
	}
}
