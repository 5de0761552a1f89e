package scenarios

import "seedbed.example/internal/run/runner"

// A Parameter is a setting of a [Scenario], which a flag of the command can change. The
// functions below return the usual ones.
type Parameter = runner.Parameter

// A Range has the lowest and the highest value of a parameter, in its fields Min and Max.
type Range[T any] = runner.Range[T]

// Values are those of all parameters in a run, by name. Their methods Int and Duration
// parse one.
type Values = runner.Values

// Int returns an integer parameter.
func Int(id, summary string, value, min, max int) Parameter {
	return runner.Int(id, summary, value, min, max)
}

// Size returns an integer parameter of which a smaller value makes a smaller run, such as
// the number of servers. Shrinking a failure reduces it.
func Size(id, summary string, value, min, max int) Parameter {
	return runner.Size(id, summary, value, min, max)
}

// Faults returns the parameter for the profile that draws the faults.
func Faults(value string) Parameter {
	return runner.Faults(value)
}

// Nodes returns the parameter for the number of servers.
func Nodes(value, min, max int) Parameter { return runner.Nodes(value, min, max) }
