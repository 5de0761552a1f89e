package main

import (
	"strings"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
)

// effectsOfFaults returns the table of the other kinds that an entry of Setup.Without excludes.
func effectsOfFaults() (string, error) {
	rows := table{{"`Without`", "also excludes"}}
	for _, named := range append(faults.KindsExcept(), faultkind.BadDisk) {
		allowed := faults.Profile{}.Allowance(faults.Shape{Without: []string{named}})
		var others []string
		for _, k := range faults.Kinds() {
			if k.ID != named && allowed.Excludes(faultkind.ID(k.ID)) {
				others = append(others, code(k.ID))
			}
		}
		if len(others) > 0 {
			rows = append(rows, []string{code(named), strings.Join(others, ", ")})
		}
	}
	return rows.String(), nil
}
