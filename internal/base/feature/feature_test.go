package feature

import "testing"

func TestEachSearchHasAllFeaturesOfTheOneBefore(t *testing.T) {
	newer := ^Set(0)
	for _, version := range Searches() {
		features := OfSearch(version)
		if !newer.Has(features) || newer == features {
			t.Errorf("version %d has %b, and the next one %b", version, features, newer)
		}
		newer = features
	}
}

func TestFileMeansTheSearchOfItsTime(t *testing.T) {
	for format, want := range map[int]int{1: FirstSearch, 3: FirstSearch, 4: SearchByType, 5: SearchBySpan, 6: SearchByTimers, 7: CurrentSearch} {
		got := SearchOfHunt(format, CurrentSearch)
		if got != want {
			t.Errorf("a hunt of format %d has search %d, want %d", format, got, want)
		}
	}
	if SearchOfHunt(6, FirstSearch) != FirstSearch || SearchOfRepro(4, FirstSearch, true) != FirstSearch {
		t.Error("a stated version was replaced")
	}
	for format, want := range map[int]int{4: SearchByType, 5: CurrentSearch} {
		got := SearchOfRepro(format, CurrentSearch, true)
		if got != want {
			t.Errorf("a repro of format %d has search %d, want %d", format, got, want)
		}
	}
}
