package schedules

import "testing"

func TestErrorsOfAReportGetTheMarksOfAnotherRun(t *testing.T) {
	var run transcript
	run.whole = true
	run.Write([]byte("\x16=== RUN   TestA\n" +
		"    a_test.go:7: a log\n" +
		"\x0f    a_test.go:7: /tmp/12 is \x1b\x1b[31mwrong:\n" +
		"        for a reason\x0e\n" +
		"\x16--- FAIL: TestA (0.00s)\n"))
	parts := run.partsOf("TestA", "FAIL")

	const report = "--- FAIL: TestA (0.00s)\n" +
		"    a_test.go:7: a log\n" +
		"    a_test.go:7: /tmp/345 is \x1b[31mwrong:\n" +
		"        for a reason\n" +
		"    a_test.go:9: /tmp/345 is \x1b[31mwrong:"
	const want = "--- FAIL: TestA (0.00s)\n" +
		"    a_test.go:7: a log\n" +
		"\x0f    a_test.go:7: /tmp/345 is \x1b\x1b[31mwrong:\n" +
		"        for a reason\x0e\n" +
		"    a_test.go:9: /tmp/345 is \x1b[31mwrong:"
	got := parts[0].MarkErrors(report)
	if got != want {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
