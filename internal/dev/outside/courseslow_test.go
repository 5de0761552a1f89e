//go:build linux && slow

package outside

import "testing"

func TestCourseSlowCommands(t *testing.T) { runCourse(t, true) }
