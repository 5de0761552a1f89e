package schedules

import (
	"slices"
	"strconv"
	"strings"
)

// This file gives the values of the flag -cpu to the seeds in turn, so that a schedule can record the one of its run.

// cpus returns those values. The binary reports a wrong list.
func (b *Binary) cpus() (values []int) {
	for field := range strings.SplitSeq(b.Flag("cpu"), ",") {
		field = strings.TrimSpace(field)
		if field == "" {
			continue
		}
		value, err := strconv.ParseInt(field, 10, 32)
		if err != nil || value < 1 {
			return nil
		}
		values = append(values, int(value))
	}
	return values
}

// cpuOf returns the GOMAXPROCS of a seed, or 0 if the flag is not set.
func (b *Binary) cpuOf(seed uint64) int {
	values := b.cpus()
	if len(values) == 0 {
		return 0
	}
	return values[seed%uint64(len(values))]
}

// needsCPU reports whether the run of a failure passes with another of those values.
func (s *shrinker) needsCPU(failed *result) bool {
	var requests []request
	for _, value := range slices.Compact(slices.Sorted(slices.Values(s.Binary.cpus()))) {
		if value != failed.schedule.cpu {
			r := s.with(failed.choices())
			r.schedule.cpu = value
			requests = append(requests, r)
		}
	}
	s.runsLeft = len(requests)
	_, passes := s.firstThat(requests, (*result).passed)
	return passes
}
