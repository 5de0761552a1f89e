// Package clock simulates the clocks of a machine.
//
// A machine has two clocks. The monotonic clock starts at 0 and never goes
// back. It may run fast or slow: its drift, in parts per million. The wall
// clock runs at the same speed, but it may also show a wrong time, jump, or
// stop for a while. True time is the virtual time since the start of the run.
// The package never reads a real clock.
//
// All calculations use integers and are exact for the first hundred years of a
// run.
//
// Clocks are corrected at once; NTP may also do it gradually (RFC 5905,
// section 12). There are no leap seconds and no time zones.
package clock
