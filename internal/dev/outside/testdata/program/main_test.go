package main

import "testing"

func TestVersion(t *testing.T) { t.Error("version", version) }
