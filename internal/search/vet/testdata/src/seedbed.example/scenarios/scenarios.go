package scenarios

import "seedbed.example/checkers"

type Setup struct {
	Check func() checkers.Verdict
}
