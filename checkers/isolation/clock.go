package isolation

import "context"

// A clock stops a check when its context ends. It unwinds the stack with a panic, because the check may be deep
// in a search of gonum, which can't be stopped in another way.
type clock struct {
	ctx   context.Context
	ticks uint
}

// stopped is the value of that panic.
type stopped struct{}

// run calls a function that ticks, and reports whether it has finished.
func (c *clock) run(f func()) (finished bool) {
	defer func() {
		if p := recover(); p != nil && p != (stopped{}) {
			panic(p)
		}
	}()
	c.look()
	f()
	return true
}

// tick counts a small piece of work. Each long loop calls it.
func (c *clock) tick() {
	if c.ticks++; c.ticks%1024 == 0 {
		c.look()
	}
}

func (c *clock) look() {
	if c.ctx.Err() != nil {
		panic(stopped{})
	}
}
