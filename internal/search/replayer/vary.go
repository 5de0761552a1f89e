package replayer

import (
	"math"
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A variation draws the changes that make one run of a search from a given one. None modifies its argument.
type variation struct {
	draw    *choice.Stream
	servers int
}

func newVariation(run, servers int) variation {
	return variation{choice.NewStream(choice.Seed(run), "renewal", "runs"), servers}
}

// A factor multiplies times and counts. It is in thousandths, since floating point may differ between processors.
type factor int64

const unchanged factor = 1000

func (f factor) of(n int64) int64 {
	if n > math.MaxInt64/int64(2*unchanged) { // it stands for "never"
		return n
	}
	return (n*int64(f) + int64(unchanged/2)) / int64(unchanged)
}

// factor draws one that changes a number by up to this many percent.
func (v variation) factor(percent int) factor {
	most := factor(percent) * unchanged / 100
	return unchanged - most + factor(v.draw.N(uint64(2*most+1)))
}

// sometimes makes each change with a probability of one half.
func (v variation) sometimes(c runner.Config, changes ...func(runner.Config) runner.Config) runner.Config {
	for _, change := range changes {
		if v.draw.N(2) == 0 {
			c = change(c)
		}
	}
	return c
}

// reseeded gives new answers to the choices that have no override.
func (v variation) reseeded(c runner.Config) runner.Config {
	c.Seed = v.draw.N(1 << 32)
	c.Choices = seeded(c.Choices)
	return c
}

// seeded returns a mode in which the seed answers the choices.
func seeded(m choice.Mode) choice.Mode {
	if m.Benign {
		return choice.Mode{}
	}
	return m
}

// stretched multiplies all times of the faults by one factor, which follows code that has become faster or slower.
func (v variation) stretched(c runner.Config) runner.Config {
	f := v.factor(15)
	c.Plan = slices.Clone(c.Plan)
	for i, e := range c.Plan {
		c.Plan[i] = stretch(e, f)
	}
	return c
}

func stretch(e faults.Entry, f factor) faults.Entry {
	e.At = time.Duration(f.of(int64(e.At)))
	e.For = time.Duration(f.of(int64(e.For)))
	e.Fault = edited(e.Fault, func(fault reflect.Value) {
		// Other durations, such as the grace period of a stop, are promises to the system.
		for _, name := range []string{"By", "Lasts"} {
			field := fault.FieldByName(name)
			if field.IsValid() && field.Int() > int64(2*time.Millisecond) { // some must not be below 1ms
				field.SetInt(f.of(field.Int()))
			}
		}
	})
	return e
}

// edited returns a shallow copy of a fault, whose fields edit has set.
func edited(f faults.Fault, edit func(reflect.Value)) faults.Fault {
	fault := reflect.New(reflect.TypeOf(f)).Elem()
	fault.Set(reflect.ValueOf(f))
	edit(fault)
	return fault.Interface().(faults.Fault)
}

// recounted moves what happens at the n-th message or operation, since a shorter period makes more of them.
func (v variation) recounted(c runner.Config) runner.Config {
	f := v.factor(15)
	c.Plan = slices.Clone(c.Plan)
	for i, e := range c.Plan {
		c.Plan[i].Fault = edited(e.Fault, func(fault reflect.Value) {
			times := fault.FieldByName("Times")
			if times.IsValid() {
				times.SetInt(f.of(times.Int()))
			}
		})
	}
	return c
}

// retimed multiplies the random durations that the code has drawn, such as its timeouts, by one factor.
func (v variation) retimed(c runner.Config) runner.Config {
	f := v.factor(15)
	c.Overrides = slices.Clone(c.Overrides)
	for i, o := range c.Overrides {
		if steplist.IsDuration(o.Domain, o.Value) {
			c.Overrides[i].Value = uint64(f.of(int64(o.Value)))
		}
	}
	return c
}

// shifted changes when some faults begin, and how long they last.
func (v variation) shifted(c runner.Config) runner.Config {
	c.Plan = slices.Clone(c.Plan)
	for i := range c.Plan {
		e := &c.Plan[i]
		if e.At > 0 && v.draw.N(2) == 0 {
			by := e.At >> v.draw.N(8)
			e.At = (e.At - by + v.draw.Between(0, 2*by)).Truncate(time.Microsecond)
		}
		if e.For > 0 && v.draw.N(2) == 0 {
			e.For += v.draw.Between(0, 3*e.For>>v.draw.N(4))
		}
	}
	return c
}

// repicked lets the faults that react aim at other names. Their picks depend on the names, so a rename changes them.
func (v variation) repicked(c runner.Config) runner.Config {
	c.Plan = slices.Clone(c.Plan)
	for i, e := range c.Plan {
		if f, ok := e.Fault.(faults.React); ok {
			f.Pick = 1 + int(v.draw.N(1_000_000))
			c.Plan[i].Fault = f
		}
	}
	return c
}

// swapped exchanges two of the servers in the faults.
func (v variation) swapped(c runner.Config) runner.Config {
	if v.servers < 2 {
		return c
	}
	a := sim.NodeID(1 + v.draw.N(uint64(v.servers)))
	b := sim.NodeID(1 + v.draw.N(uint64(v.servers)))
	c.Plan = slices.Clone(c.Plan)
	for i, e := range c.Plan {
		c.Plan[i].Fault = runspec.SwapNodes(e.Fault, a, b)
	}
	return c
}
