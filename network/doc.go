// Package network describes the simulated network between endpoints: whether each message
// arrives, when, and how often.
//
// Links have a direction: 1->2 and 2->1 are independent. Everything that can be
// wrong with links is a [Condition], which is imposed on some links and later
// removed. Conditions may overlap.
//
// The model has no packets, no congestion control and no connection setup. A
// message arrives as a whole or not at all.
package network
