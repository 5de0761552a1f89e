package judge

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/sim"
)

// A printed command for a seed has the beginning of the trace hash of its failure. Without that, a seed that has become
// another run would look like a fix.

// ShortHash returns that beginning.
func ShortHash(hash sim.Hash) string { return hash.String()[:8] }

var shortHash = regexp.MustCompile(`^[0-9a-f]{8,16}$`)

// CheckShortHash returns an error unless a text is a trace hash or such a beginning.
func CheckShortHash(text string) error {
	if !shortHash.MatchString(text) {
		return errors.New("want the first 8 to 16 digits of a trace hash, such as 9ac30fcf")
	}
	return nil
}

// IsOtherRun reports whether a run is not the one with the short hash. Without one, it reports false.
func IsOtherRun(hash sim.Hash, short string) bool { return !strings.HasPrefix(hash.String(), short) }

// AboutSeed says what it means that the run of a seed holds. Short is from its command, or "".
func AboutSeed(seed uint64, hash sim.Hash, short string) string {
	switch {
	case short == "":
		return fmt.Sprintf("seed %d holds. The run of a seed depends on the code and on the release of Seedbed, "+
			"so after a change of either this does not show that its failure is fixed.", seed)
	case IsOtherRun(hash, short):
		return fmt.Sprintf("seed %d holds, but it is no longer the run that failed: its trace hash is %s, and was %s. %s",
			seed, ShortHash(hash), short, AfterOtherRun)
	}
	return fmt.Sprintf("seed %d holds, with the same trace hash as the run that failed.", seed)
}

// AfterOtherRun says what to do if a command no longer makes the run for which it was printed.
const AfterOtherRun = "The code or Seedbed has changed, and the bug may still be there. " +
	"Run the repro file of the failure, check out the commit that failed, or search again with many seeds."
