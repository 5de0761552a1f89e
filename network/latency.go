package network

import (
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/base/duration"
	"seedbed.example/sim/choice"
)

// A Latency is a probability distribution of one-way latencies. The zero value
// is always 0. Times are limited to [MaxLatency].
//
// As text it is "constant 1ms", "uniform 1ms..5ms", "exponential 1ms+4ms" (the
// minimum, and the mean of the time added to it) or "lognormal 2ms 50%" (the
// median, and sigma).
//
// It is sampled with integers only: 0 gives the lowest latency, higher numbers
// never give a lower one, and all platforms agree.
type Latency struct {
	shape  shape
	base   time.Duration // the minimum; the median of lognormal
	spread time.Duration // uniform: maximum - minimum; exponential: mean - minimum
	sigma  int           // lognormal: in hundredths
}

type shape uint8

const (
	unset shape = iota // like constant; distinguishes a Latency that was never set from Constant(0)
	constant
	uniform
	exponential
	logNormal
)

// Constant returns a latency that is always d.
func Constant(d time.Duration) Latency { return Latency{shape: constant, base: limit(d)} }

// Uniform returns latencies that are uniformly distributed from low to high.
func Uniform(low, high time.Duration) Latency {
	low, high = limit(low), limit(high)
	return Latency{shape: uniform, base: low, spread: max(high-low, 0)}
}

// Exponential returns latencies of a minimum plus an exponentially distributed
// time with that mean, as on a link with a queue.
func Exponential(minimum, mean time.Duration) Latency {
	return Latency{shape: exponential, base: limit(minimum), spread: limit(mean)}
}

// LogNormal returns log-normally distributed latencies, as measured between
// data centers: half of all messages are faster than median. Sigma is in
// hundredths, from 0 to 200.
func LogNormal(median time.Duration, sigma int) Latency {
	return Latency{shape: logNormal, base: limit(median), sigma: min(max(sigma, 0), 200)}
}

// MaxLatency is the maximum of the times that define a [Latency].
const MaxLatency = time.Hour

func limit(d time.Duration) time.Duration { return min(max(d, 0), MaxLatency) }

// quantiles is the number of quantiles that a message's latency is drawn from.
const quantiles = 1 << 20

// Quantile returns the u-th of 2^20 quantiles, of which the 0th is the lowest latency.
func (l Latency) Quantile(u uint64) time.Duration {
	switch l.shape {
	case uniform:
		return l.base + l.spread*time.Duration(u)/(quantiles-1)
	case exponential:
		return l.base + times(l.spread, quantile(&exponentialQuantiles, u))
	case logNormal:
		return times(l.base, exp(quantile(&normalQuantiles, u)*int64(l.sigma)/100))
	default:
		return l.base
	}
}

// times returns d times a fixed-point factor.
func times(d time.Duration, factor int64) time.Duration {
	high, low := bits.Mul64(uint64(d), uint64(factor))
	return time.Duration(high<<(64-tableBits) | low>>tableBits)
}

// Equal reports whether l and other are the same distribution. Packages such as
// go-cmp use it to compare latencies.
func (l Latency) Equal(other Latency) bool { return l == other }

// String returns the latency as text.
func (l Latency) String() string {
	switch l.shape {
	case uniform:
		return fmt.Sprintf("uniform %v..%v", l.base, l.base+l.spread)
	case exponential:
		return fmt.Sprintf("exponential %v+%v", l.base, l.spread)
	case logNormal:
		return fmt.Sprintf("lognormal %v %d%%", l.base, l.sigma)
	default:
		return fmt.Sprintf("constant %v", l.base)
	}
}

// MarshalText implements [encoding.TextMarshaler].
func (l Latency) MarshalText() ([]byte, error) { return []byte(l.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (l *Latency) UnmarshalText(text []byte) error {
	parsed, err := parseLatency(string(text))
	if err == nil {
		*l = parsed
	}
	return err
}

// parseLatency parses a latency such as "constant 1ms"; see [Latency] for all
// formats.
func parseLatency(text string) (Latency, error) {
	name, rest, _ := strings.Cut(text, " ")
	var first, second, separator string
	switch name {
	case "constant":
		first, second = rest, "0s"
	case "uniform":
		separator = ".."
	case "exponential":
		separator = "+"
	case "lognormal":
		lastSpace := max(0, strings.LastIndex(rest, " ")) // the median may have one too
		first, second = rest[:lastSpace], strings.TrimSpace(rest[lastSpace:])
		sigma, err := strconv.Atoi(strings.TrimSuffix(second, "%"))
		if err != nil || sigma < 0 || sigma > 200 || !strings.HasSuffix(second, "%") {
			return Latency{}, badLatency(text)
		}
		median, err := parseTime(first)
		if err != nil {
			return Latency{}, badLatency(text)
		}
		return LogNormal(median, sigma), nil
	default:
		return Latency{}, badLatency(text)
	}
	if separator != "" {
		var ok bool
		if first, second, ok = strings.Cut(rest, separator); !ok {
			return Latency{}, badLatency(text)
		}
	}
	a, errA := parseTime(first)
	b, errB := parseTime(second)
	switch {
	case errA != nil || errB != nil:
		return Latency{}, badLatency(text)
	case name == "uniform" && b < a:
		return Latency{}, badLatency(text)
	case name == "uniform":
		return Uniform(a, b), nil
	case name == "exponential":
		return Exponential(a, b), nil
	default:
		return Constant(a), nil
	}
}

func parseTime(text string) (time.Duration, error) {
	d, err := duration.Parse(text)
	if err == nil && (d < 0 || d > MaxLatency) {
		err = fmt.Errorf("want 0 to %v", MaxLatency)
	}
	return d, err
}

func badLatency(text string) error {
	return fmt.Errorf(`latency %q: want "constant 1ms", "uniform 1ms..5ms", "exponential 1ms+4ms" or "lognormal 2ms 50%%", with times up to %vh and sigma up to 200%%`, text, MaxLatency.Hours())
}

// Draw returns a random latency.
func (l Latency) Draw(random *choice.Stream) time.Duration { return l.Quantile(random.N(quantiles)) }
