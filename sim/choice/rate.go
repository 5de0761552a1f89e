package choice

import (
	"fmt"
	"strconv"
	"strings"
)

// A Rate is a probability in parts per million. As text it is a percentage,
// such as "2.5%".
type Rate int

// Common rates. Others are written as multiples, such as 20*Percent.
const (
	Never   Rate = 0
	Percent Rate = 10_000
	Always  Rate = 1_000_000
)

// String returns the rate as a percentage, such as "2.5%".
func (r Rate) String() string {
	whole, rest := r/Percent, r%Percent
	if rest == 0 {
		return fmt.Sprintf("%d%%", whole)
	}
	return strings.TrimRight(fmt.Sprintf("%d.%04d", whole, rest), "0") + "%"
}

// MarshalText implements [encoding.TextMarshaler].
func (r Rate) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (r *Rate) UnmarshalText(text []byte) error {
	parsed, err := parseRate(string(text))
	if err != nil {
		return err
	}
	*r = parsed
	return nil
}

// parseRate parses a percentage from 0% to 100% with at most four decimals.
func parseRate(text string) (Rate, error) {
	bad := fmt.Errorf("rate %q: want a percentage from 0%% to 100%% with at most four decimals, such as 2.5%%", text)
	number, ok := strings.CutSuffix(text, "%")
	if !ok {
		return 0, bad
	}
	whole, decimals, point := strings.Cut(number, ".")
	if whole == "" || (point && decimals == "") || len(decimals) > 4 {
		return 0, bad
	}
	ppm, err := strconv.ParseUint(whole+decimals+strings.Repeat("0", 4-len(decimals)), 10, 32)
	if err != nil || Rate(ppm) > Always {
		return 0, bad
	}
	return Rate(ppm), nil
}
