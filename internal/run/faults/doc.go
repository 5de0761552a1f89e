// Package faults has the kinds of fault, the plans that schedule them, the profiles that draw plans, and the injector that
// carries a plan out. Package sim/faults is its face for users, and explains plans.
//
// To add a kind of fault, begin with row.go.
package faults
