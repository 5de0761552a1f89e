// Package stats computes means and quantiles for results. It uses floating point, so no simulation may call it.
package stats

import (
	"math"
	"slices"
)

// Mean returns the arithmetic mean of the values, of which there must be at least one.
func Mean(values []float64) float64 {
	sum := 0.0
	for _, value := range values {
		sum += value
	}
	return sum / float64(len(values))
}

// Quantiles returns a quantile of the values for each fraction from 0 to 1. There must be at least one value. A quantile
// that lies between two values is interpolated linearly, as R and NumPy do by default.
func Quantiles(values []float64, fractions ...float64) []float64 {
	sorted := slices.Sorted(slices.Values(values))
	quantiles := make([]float64, len(fractions))
	for i, fraction := range fractions {
		rank, weight := math.Modf(fraction * float64(len(sorted)-1))
		quantiles[i] = sorted[int(rank)]
		if weight > 0 {
			quantiles[i] += weight * (sorted[int(rank)+1] - quantiles[i])
		}
	}
	return quantiles
}
