package runpage

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A damage is what a crash has done to one file. Its type in the scripts is Damage, in web/run.js of package page.
type damage struct {
	Event  uint64   `json:"event"` // the crash
	File   string   `json:"file"`
	Text   string   `json:"text"`
	Size   int      `json:"size"`             // after the crash
	Writes [][2]int `json:"writes,omitempty"` // where each that is torn or lost begins and ends
}

func damagesOf(w *engine.World) (all []damage) {
	for _, e := range w.Trace().Events {
		if e.Kind != sim.CrashEvent && e.Kind != sim.HaltEvent {
			continue
		}
		done := steps.DamageOf(w, e.ID)
		for _, file := range done.Files {
			all = append(all, newDamage(e.ID, file))
		}
		for _, undone := range done.Undone {
			text := string(undone.Undone) + " undone"
			if undone.To != "" {
				text = "rename to " + undone.To + " undone"
			}
			all = append(all, damage{Event: e.ID, File: undone.File, Text: text})
		}
	}
	return all
}

func newDamage(crash uint64, file steps.DamagedFile) damage {
	d := damage{Event: crash, File: file.Name, Size: file.Size}
	var phrases []string
	add := func(operations []*simdisk.Operation, fate string) {
		writes, bytes := 0, 0
		for _, o := range operations {
			if o.Undone == opkind.Truncate {
				phrases = append(phrases, "truncation undone")
				continue
			}
			writes, bytes = writes+1, bytes+o.Bytes
			d.Writes = append(d.Writes, [2]int{o.Offset, o.Offset + o.Bytes})
		}
		if writes > 0 {
			phrases = append(phrases, fmt.Sprintf("%s of %s %s", prose.Count(writes, "write"), prose.Count(bytes, "byte"), fate))
		}
	}
	add(file.Torn, "torn")
	add(file.Lost, "lost")
	d.Text = strings.Join(append(phrases, prose.Count(file.Size, "byte")+" left"), ", ")
	return d
}
