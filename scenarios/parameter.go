package scenarios

import "seedbed.example/internal/run/runner"

// A Parameter is a setting of a [Scenario], which a flag of the command can change. [Int], [Size], [Nodes] and
// [Faults] return the usual ones. For any other, set these fields, with one of Int, Duration and OneOf:
//
//   - ID string: the name of the parameter
//   - Summary string: one line that describes it
//   - Default string: its value unless a run sets one
//   - Int *Range[int]: the integers that it can be
//   - Duration *Range[time.Duration]: the durations of virtual time that it can be
//   - OneOf []string: the words that it can be
//   - Size bool: whether a smaller value makes a smaller run
type Parameter = runner.Parameter

// A Range has the lowest and the highest value of a parameter, in its fields Min and Max. Both are allowed.
type Range[T any] = runner.Range[T]

// Values is a map[string]string with the value of each parameter of a run, by its ID. The values have been checked.
// The methods Int(id) and Duration(id) return one as an int and as a time.Duration, and panic if it is none.
type Values = runner.Values

// Int returns an integer parameter with the default value, which a run can set from min to max.
func Int(id, summary string, value, min, max int) Parameter {
	return runner.Int(id, summary, value, min, max)
}

// Size returns an integer parameter of which a smaller value makes a smaller run, such as
// the number of servers. Shrinking a failure reduces it.
func Size(id, summary string, value, min, max int) Parameter {
	return runner.Size(id, summary, value, min, max)
}

// Faults returns the parameter "faults", which names the profile that draws the faults. Value is its default, such as "mix".
func Faults(value string) Parameter {
	return runner.Faults(value)
}

// Nodes returns the parameter "nodes", a [Size] for the number of servers. [Scenario.Build] must add that many.
func Nodes(value, min, max int) Parameter { return runner.Nodes(value, min, max) }
