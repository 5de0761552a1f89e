package porcupinecheck_test

import (
	"context"
	"fmt"
	"log"

	"github.com/anishathalye/porcupine"

	"seedbed.example/porcupinecheck"
)

// tickets is a model of a service that hands out the numbers 1, 2, 3 and so on.
var tickets = porcupine.Model{
	Init: func() any { return 0 },
	Step: func(last, _, output any) (bool, any) { return output.(int) == last.(int)+1, output },
}

func Example() {
	result, err := porcupinecheck.Operations(context.Background(), tickets, []porcupine.Operation{
		{ClientId: 0, Input: "next", Output: 1, Call: 0, Return: 10},
		{ClientId: 1, Input: "next", Output: 2, Call: 5, Return: 20},
		{ClientId: 2, Input: "next", Output: 2, Call: 30, Return: 40},
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(result) // result.WritePage("history.html") draws it

	// Output:
	// not linearizable: next -> 2, although the state was 2
	//   client 1: next -> 2  [5, 20]
	//   client 2: next -> 2  [30, 40]
	//   Porcupine confirms this violation.
}
