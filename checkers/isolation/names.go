package isolation

import (
	"fmt"
	"strings"
)

// otherNames are those that Adya and Elle have for levels, as [normalName] returns them.
var otherNames = map[string]Level{
	"pl 1": ReadUncommitted, "pl 2": ReadCommitted, "pl cs": CursorStability, "pl 2+": ConsistentView,
	"pl 2.99": RepeatableRead, "pl si": SnapshotIsolation,
	// A history does not show the order of the conflicts in the database, so these are the same.
	"pl 3": Serializable, "conflict serializable": Serializable, "view serializable": Serializable, "1sr": Serializable,
	"session serializable": StrongSessionSerializable,
	"pl ss":                StrictSerializable, "strong serializable": StrictSerializable,
	"strong session pl 1": StrongSessionReadUncommitted, "strong pl 1": StrongReadUncommitted,
	"strong session pl 2": StrongSessionReadCommitted, "strong pl 2": StrongReadCommitted,
}

func normalName(name string) string {
	return strings.NewReplacer("-", " ", "_", " ").Replace(strings.ToLower(strings.TrimPrefix(name, ":")))
}

// Find returns the level with a name, in upper or lower case. Hyphens or underscores may replace the spaces.
// It also knows the spellings of Elle, such as :strong-serializable and PL-2.99.
func Find(name string) (Level, bool) {
	name = normalName(name)
	for _, l := range AllLevels() {
		if l.String() == name {
			return l, true
		}
	}
	l, ok := otherNames[name]
	return l, ok
}

// Unsupported returns an error if a name is that of a consistency model of Elle which [Find] does not find. It says why,
// and what to check instead.
func Unsupported(name string) error {
	const ofObjects = "it is a model of operations on single objects. For transactions, "
	var why string
	switch normalName(name) {
	case "forward consistent view", "pl fcv":
		why = "it depends on when the database started each transaction, which a history does not show. " +
			"Check consistent-view, which is the rest of it"
	case "monotonic snapshot read", "pl msr":
		why = "it depends on when the database started each read and write, which a history does not show. " +
			"Check read-committed, which it implies"
	case "monotonic view", "pl 2l":
		why = "there is no check for it. It lies between read-committed and consistent-view"
	case "update atomic":
		why = "there is no check for it. It implies read-atomic and cursor-stability, and parallel-snapshot-isolation implies it"
	case "update serializable", "pl 3u":
		why = "there is no check for it. It lies between consistent-view and serializable"
	case "linearizable":
		why = ofObjects + "its counterpart is strict-serializable"
	case "sequential":
		why = ofObjects + "its counterpart is strong-session-serializable"
	case "pram", "monotonic reads", "monotonic writes", "read your writes", "writes follow reads":
		why = ofObjects + "causal is the weakest level that includes it"
	default:
		return nil
	}
	return fmt.Errorf("%s can't be checked as an isolation level: %s", name, why)
}
