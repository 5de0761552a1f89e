package threads

import (
	"fmt"
	"os"
	"runtime"
	"testing"
)

func TestRuns(t *testing.T) {
	file, err := os.OpenFile(os.Getenv("SEEDBED_DOCTOR_OUT"), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(file, "seedbed-doctor 0 %016x %s\n", runtime.GOMAXPROCS(0), t.Name())
}
