// Package doctor checks whether runs of a seed are always the same, and finds
// out why if they are not.
//
// An [Examination] runs each seed three times in this process, and once more in
// processes with one, two and eight threads. It compares complete traces, so that
// it also notices a difference in a message that has no consequence. At the first
// seed with different runs it stops and returns a [Finding]: where the traces
// diverge, and the [Cause].
//
// To find the cause, it runs the seed under different [Conditions]: with one
// thread, a stopped clock, or math/rand seeded. If the runs then agree, and differ
// often otherwise, that is the cause. Some causes can't be switched off: the
// iteration order of maps, the choice of a select statement, math/rand/v2. They
// are guessed from the traces, and the finding says so. If the evidence fits
// several causes, the cause is [Unknown].
//
//	report, err := doctor.Examination{Scenario: scenario, Seeds: 100}.Run(ctx)
//	if report.Finding != nil {
//		fmt.Println(report.Finding)
//	}
//
// A difference that is rare can go unnoticed. More seeds make that less likely.
package doctor
