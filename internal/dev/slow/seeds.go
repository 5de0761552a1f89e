package slow

import (
	"fmt"
	"os"
)

// thirdVariable is 0, 1 or 2 to make a long sweep run only that third of its seeds. .ci/slow takes the next one each day,
// since the same seeds on the same code show nothing new.
const thirdVariable = "SLOW_THIRD"

// Seeds returns the first quick seeds. With the tag it returns the first long ones, or the third of them that the
// variable SLOW_THIRD names.
func Seeds(quick, long uint64) []uint64 {
	first, count := Range(quick, long)
	seeds := make([]uint64, count)
	for i := range count {
		seeds[i] = first + i
	}
	return seeds
}

// Range is [Seeds] for a hunt, which takes the first seed and their number.
func Range(quick, long uint64) (first, count uint64) {
	if !Enabled {
		return 0, quick
	}
	from, to := third(os.Getenv(thirdVariable), long)
	return from, to - from
}

// third returns a part of the seeds below n, or all if which is "".
func third(which string, n uint64) (from, to uint64) {
	switch which {
	case "":
		return 0, n
	case "0", "1", "2":
		i := uint64(which[0] - '0')
		return i * n / 3, (i + 1) * n / 3
	}
	panic(fmt.Sprintf("%s is %q: want 0, 1 or 2, or nothing for all seeds", thirdVariable, which))
}
