package stats

import (
	"slices"
	"testing"
)

func TestQuantilesAreInterpolated(t *testing.T) {
	values := []float64{40, 10, 30, 20}
	got := Quantiles(values, 0, 0.25, 0.5, 0.75, 1)
	if want := []float64{10, 17.5, 25, 32.5, 40}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if values[0] != 40 {
		t.Errorf("the values have been sorted: %v", values)
	}
}

func TestMeanAndMedian(t *testing.T) {
	for _, c := range []struct {
		values       []float64
		mean, median float64
	}{
		{[]float64{7}, 7, 7},
		{[]float64{9, 1, 2}, 4, 2},
	} {
		mean, median := Mean(c.values), Quantiles(c.values, 0.5)[0]
		if mean != c.mean || median != c.median {
			t.Errorf("%v: got the mean %v and the median %v, want %v and %v", c.values, mean, median, c.mean, c.median)
		}
	}
}
