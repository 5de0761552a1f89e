package friend

// A Rerun says how a workload that reviews a failure has its run made again.
type Rerun int

const (
	WithoutFaults Rerun = iota
	InHaste             // with its faults and with all shortcuts, so that its result must not be reported
	Exactly             // with its faults, and as the failed run was made
)
