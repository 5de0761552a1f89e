//seedbed:allow it runs a real server

package pgserver

import (
	"errors"
	"fmt"
	"os"
	"os/user"
	"strconv"
	"strings"
)

// serverAccount returns the IDs under which the server runs. PostgreSQL refuses to be root.
func serverAccount() (uid, gid int, err error) {
	if os.Geteuid() != 0 {
		return os.Geteuid(), os.Getegid(), nil
	}
	uid, gid = 65534, 65534
	if nobody, err := user.Lookup("nobody"); err == nil {
		uid, _ = strconv.Atoi(nobody.Uid)
		gid, _ = strconv.Atoi(nobody.Gid)
	}
	if lacksCapabilities() || isUnmapped(uid) {
		return 0, 0, errors.New("PostgreSQL does not run as root, and in this container root can't act as another user: " +
			"run the tests as any other user, as with docker run --user 1000")
	}
	return uid, gid, nil
}

// lacksCapabilities reports whether this process is known to be unable to start, stop or clean up after one of
// another user.
func lacksCapabilities() bool {
	const chown, dacOverride, kill, setgid, setuid = 1 << 0, 1 << 1, 1 << 5, 1 << 6, 1 << 7
	const needed = chown | dacOverride | kill | setgid | setuid
	status, _ := os.ReadFile("/proc/self/status")
	_, rest, _ := strings.Cut(string(status), "\nCapEff:")
	var effective uint64
	_, err := fmt.Sscanf(rest, "%x", &effective)
	return err == nil && effective&needed != needed
}

// isUnmapped reports whether the user namespace of this process is known to lack an ID.
func isUnmapped(uid int) bool {
	ranges, _ := os.ReadFile("/proc/self/uid_map")
	for line := range strings.Lines(string(ranges)) {
		var first, outside, count int64
		_, err := fmt.Sscan(line, &first, &outside, &count)
		if err != nil || first <= int64(uid) && int64(uid) < first+count {
			return false
		}
	}
	return len(ranges) > 0
}
