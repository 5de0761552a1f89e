package historyfile_test

import (
	"fmt"
	"strings"

	"seedbed.example/internal/histories/historyfile"
)

// Read a history that was recorded by Jepsen.
func ExampleDecode() {
	recorded := `{:process 0, :type :invoke, :f :write, :value 3}
{:process 1, :type :invoke, :f :cas, :value [3 4]}
{:process 1, :type :info, :f :cas, :value [3 4], :error :timeout}
{:process 0, :type :ok, :f :write, :value 3}
`
	format, err := historyfile.Detect([]byte(recorded))
	if err != nil {
		fmt.Println(err)
		return
	}
	recording, err := historyfile.Decode(strings.NewReader(recorded), format)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(format, "for model", recording.Model)
	for _, op := range recording.History.Operations() {
		fmt.Printf("client %d: %v: %v\n", op.Client, op.Input, op.Outcome)
	}
	// Output:
	// jepsen-edn for model cas-register
	// client 0: write "3": ok
	// client 1: cas "3" to "4": unknown
}
