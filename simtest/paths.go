package simtest

import (
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"strings"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/filename"
	"seedbed.example/internal/base/module"
)

// packagePath returns the import path of the package under test.
func packagePath() string { return strings.TrimSuffix(module.Info().Path, ".test") }

// maxElement is the maximum length of a directory made from a test's name. Most file
// systems allow 255 bytes.
const maxElement = 120

// savedDir returns the directory for the saved failures of a test. Characters that may be
// invalid in a path are replaced; a hash of the name then keeps the directory unique.
func savedDir(test string) string { return savedDirWith(test, filename.Portable) }

// savedDirs returns the directories from which a test reads saved failures. Earlier releases have kept names that
// Windows does not allow, such as "aux".
func savedDirs(test string) []string {
	current := savedDir(test)
	former := savedDirWith(test, func(name string) string { return name })
	if former == current {
		return []string{current}
	}
	info, err := os.Stat(former)
	if err != nil || !info.IsDir() {
		return []string{current}
	}
	return []string{former, current}
}

func savedDirWith(test string, portable func(string) string) string {
	elements := strings.Split(test, "/")
	for i, name := range elements {
		element := strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_-=.#+,", r) {
				return r
			}
			return '_'
		}, name)
		if strings.Trim(element, ".") == "" {
			element = "_" + element // "..", for one, would leave the directory
		}
		for len(element) > maxElement {
			_, last := utf8.DecodeLastRuneInString(element)
			element = element[:len(element)-last]
		}
		if element != name || portable(name) != name {
			hash := fnv.New32a()
			hash.Write([]byte(name))
			element += fmt.Sprintf("-%08x", hash.Sum32())
		}
		elements[i] = portable(element)
	}
	return filepath.Join("testdata", "seedbed", filepath.Join(elements...))
}
