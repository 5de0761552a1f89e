// Package explore joins the stages of a search to a hunt, which is what all front ends describe.
//
// A [Hunt] asks its strategy for runs, has the executor make them on all cores, and adds their outcomes to a [Report],
// whose verdict is the judge's. Outcomes count in the order in which the runs were chosen, so the report does not depend
// on the number of workers or their speed.
//
// A [Session] is a hunt that can be interrupted and resumed. A [Fleet] shares one among computers, each of which returns
// a [Part] of the report.
package explore
