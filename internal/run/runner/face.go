package runner

// These functions convert between a Scenario and a *scenarios.Scenario. That type can't be declared as a face of this one,
// since its field Build returns the public Setup. Package scenarios sets them when it is initialized, so that it need not
// export them.
var (
	// Unwrap returns a new Scenario with the present fields of a *scenarios.Scenario. It panics for any other type.
	Unwrap func(public any) *Scenario

	// Wrap returns a *scenarios.Scenario that runs s.
	Wrap func(s *Scenario) (public any)
)
