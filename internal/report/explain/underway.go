package explain

import (
	"fmt"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// stillUnderWay returns a sentence about the messages of some steps that the end of the run has cut off, if the violation
// is that of a final check. They have no mark of a loss, so the reader would take them as delivered.
func (n *nodeRun) stillUnderWay(printed []*steps.Step) []string {
	// A violation that points to its own steps has happened whatever comes after them.
	if n.detected != nil || len(n.citedSteps()) > 0 {
		return nil
	}
	var messages []string
	for _, s := range printed {
		for _, sent := range s.Events(sim.SendEvent) {
			if n.Arrival[sent.ID] == nil && !n.isLost(sent) {
				messages = append(messages, fmt.Sprintf("%s to %s (%s)", n.messages.Kind(sent.ID), n.name(sent.Peer), n.cite(sent)))
			}
		}
	}
	if len(messages) == 0 {
		return nil
	}
	const most = 3
	if len(messages) > most {
		others := fmt.Sprintf("%d more", len(messages)-most)
		messages = append(messages[:most], others)
	}
	advice := audience.ForAuthor(" Setup.Done can make the run wait longer.")
	return []string{"Still under way at the final check: " + sketch.And(messages) + "." + advice}
}
