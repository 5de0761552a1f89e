package checkers_test

import (
	"context"
	"fmt"
	"log"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/histories/historyfile"
	"seedbed.example/models"
)

// A history that was recorded outside a simulation, here by Jepsen, is checked in the same way.
func ExampleLinearizable_recorded() {
	const recorded = `{:process 0, :type :invoke, :f :write, :value 3}
{:process 0, :type :ok, :f :write, :value 3}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value nil}
`
	format, err := historyfile.Detect([]byte(recorded))
	if err != nil {
		log.Fatal(err)
	}
	recording, err := historyfile.Decode(strings.NewReader(recorded), format)
	if err != nil {
		log.Fatal(err)
	}
	model, _ := models.Find(recording.Model)
	fmt.Println(checkers.Linearizable(context.Background(), recording.History, model, time.Minute))
	// Output: not linearizable
}
