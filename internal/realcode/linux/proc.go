//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"time"

	"seedbed.example/internal/core/simdisk"
)

// Devices and the files that the kernel generates are inodes of the disk whose Target says what they are. To use them
// takes none of the disk's time and meets none of its faults.

// The Targets of the two directories whose entries the kernel makes when they are needed.
const procTarget, descriptorsTarget = "/proc", "/proc/self/fd"

// A generator makes the contents of a file whenever that is opened.
type generator struct {
	path string
	text func(k *Kernel) string
}

func fixed(text string) func(*Kernel) string { return func(*Kernel) string { return text } }

func (k *Kernel) nameLine() string { return k.hostname() + "\n" }

const mounts = "/dev/vda / ext4 rw,noatime 0 0\nproc /proc proc rw,relatime 0 0\n"

var generators = []generator{
	{"/etc/hostname", (*Kernel).nameLine},
	{"/etc/resolv.conf", fixed("nameserver 127.0.0.1\nnameserver ::1\n")},
	{"/proc/cpuinfo", fixed("processor\t: 0\nmodel name\t: simulated\ncpu cores\t: 1\n\n")},
	{"/proc/loadavg", func(k *Kernel) string { return fmt.Sprintf("0.01 0.01 0.01 1/1 %d\n", k.processID()) }},
	{"/proc/meminfo", fixed(fmt.Sprintf("MemTotal: %d kB\nMemFree: %d kB\nMemAvailable: %[2]d kB\nBuffers: 0 kB\n"+
		"Cached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n", memorySize>>10, memorySize>>11))},
	{"/proc/mounts", fixed(mounts)},
	{"/proc/self/net/igmp", fixed("Idx\tDevice    : Count Querier\tGroup    Users Timer\tReporter\n" +
		"1\tlo        :     1      V3\n\t\t\t\t010000E0     1 0:00000000\t\t0\n" +
		"2\teth0      :     1      V3\n\t\t\t\t010000E0     1 0:00000000\t\t0\n")},
	{"/proc/self/net/igmp6", fixed("1    lo              ff020000000000000000000000000001     1 0000000C 0\n" +
		"2    eth0            ff020000000000000000000000000001     1 0000000C 0\n")},
	{"/proc/stat", (*Kernel).machineStat},
	{"/proc/uptime", func(k *Kernel) string {
		return fmt.Sprintf("%.2f %.2f\n", k.uptime().Seconds(), (k.uptime() - k.processorTime()).Seconds())
	}},
	{"/proc/sys/fs/pipe-max-size", fixed(fmt.Sprintln(pipePages * pipePage))},
	{"/proc/sys/kernel/hostname", (*Kernel).nameLine},
	{"/proc/sys/kernel/osrelease", fixed(release + "\n")},
	{"/proc/self/cgroup", fixed("0::/\n")},
	{"/proc/self/cmdline", func(k *Kernel) string { return strings.Join(k.arguments(), "\x00") + "\x00" }},
	{"/proc/self/comm", func(k *Kernel) string { return k.processName() + "\n" }},
	{"/proc/self/limits", (*Kernel).limitsText},
	{"/proc/self/mountinfo", fixed("1 1 0:1 / / rw,noatime - ext4 /dev/vda rw\n2 1 0:2 / /proc rw - proc proc rw\n")},
	{"/proc/self/mounts", fixed(mounts)},
	{"/proc/self/net/netstat", fixed("IpExt: InOctets OutOctets\nIpExt: 0 0\n")},
	{"/proc/self/stat", (*Kernel).processStat},
	{"/proc/self/statm", fixed(fmt.Sprintf("%d %d 0 0 0 0 0\n", virtualSize/pageSize, residentSize/pageSize))},
	{"/proc/self/status", (*Kernel).processStatus},
}

const virtualSize, threads = 1 << 30, 5

func (k *Kernel) machineStat() string {
	busy := k.processorTime()
	times := fmt.Sprintf("%d 0 0 %d 0 0 0 0 0 0", busy/tick, (k.uptime()-busy)/tick)
	return fmt.Sprintf("cpu  %s\ncpu0 %[1]s\nintr 0\nctxt 0\nbtime %d\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n",
		times, k.now().Add(-k.uptime()).Round(time.Millisecond).Unix())
}

func (k *Kernel) processStat() string {
	p := &k.process
	return fmt.Sprintf("%d (%s) R 1 %[1]d %[1]d 0 -1 0 0 0 0 0 %[3]d 0 0 0 %d %d %d 0 %d %d %d %d%s\n",
		k.processID(), k.processName(), k.processorTime()/tick, 20+p.nice, p.nice, threads, (k.bootLength+p.started)/tick,
		virtualSize, residentSize/pageSize, uint64(unlimited), strings.Repeat(" 0", 27))
}

func (k *Kernel) processStatus() string {
	p := &k.process
	ids := func(i identity) string { return fmt.Sprintf("%d\t%d\t%d\t%[2]d", i.real, i.effective, i.saved) }
	return fmt.Sprintf("Name:\t%s\nUmask:\t%04o\nState:\tR (running)\nTgid:\t%d\nPid:\t%[3]d\nPPid:\t1\nTracerPid:\t0\n"+
		"Uid:\t%s\nGid:\t%s\nVmSize:\t%d kB\nVmHWM:\t%d kB\nVmRSS:\t%[7]d kB\nThreads:\t%d\nCpus_allowed_list:\t0\n",
		k.processName(), p.umask, k.processID(), ids(p.user), ids(p.group), virtualSize>>10, residentSize>>10, threads)
}

func (k *Kernel) limitsText() string {
	const row = "%-25s %-20s %-20s %-10s\n"
	text := fmt.Sprintf(row, "Limit", "Soft Limit", "Hard Limit", "Units")
	show := func(limit uint64) string {
		if limit == unlimited {
			return "unlimited"
		}
		return fmt.Sprint(limit)
	}
	for resource, names := range [resources]string{
		"cpu time,seconds", "file size,bytes", "data size,bytes", "stack size,bytes", "core file size,bytes",
		"resident set,bytes", "processes,processes", "open files,files", "locked memory,bytes", "address space,bytes",
		"file locks,locks", "pending signals,signals", "msgqueue size,bytes", "nice priority,", "realtime priority,",
		"realtime timeout,us",
	} {
		name, unit, _ := strings.Cut(names, ",")
		l := k.process.limits[resource]
		text += fmt.Sprintf(row, "Max "+name, show(l.Cur), show(l.Max), unit)
	}
	return text
}

// inProc reports whether a file is /proc or below it.
func inProc(n *simdisk.Inode) bool {
	for ; n != n.Parent(); n = n.Parent() {
		if n.Target == procTarget && n.Mode.IsDir() {
			return true
		}
	}
	return false
}

// fillProc makes the entries of /proc, which few programs need.
func (k *Kernel) fillProc() {
	k.process.seesProc = true
	self := fmt.Sprint("/proc/", k.processID())
	k.installLink("/proc/self", self[len("/proc/"):])
	k.installLink("/proc/net", "self/net")
	k.install(self+"/fd", fs.ModeDir|0o555).Target = descriptorsTarget
	k.installExecutable()
	k.installLink(self+"/exe", k.executable())
	for _, g := range generators {
		if strings.HasPrefix(g.path, "/proc/") {
			k.install(strings.Replace(g.path, "/proc/self", self, 1), 0o444).Target = g.path
		}
	}
}

// names returns the names in a directory.
func (k *Kernel) names(directory *simdisk.Inode) (names []string) {
	if directory.Target == procTarget && !k.process.seesProc {
		k.fillProc()
	}
	if directory.Target != descriptorsTarget {
		k.supplyZones(directory)
		k.supplyAllInstalled(directory)
		return directory.Names()
	}
	for _, number := range k.descriptors.numbers() {
		names = append(names, strconv.Itoa(number))
	}
	return names
}

// entry returns the file with a name in a directory, or nil.
func (k *Kernel) entry(directory *simdisk.Inode, name string) *simdisk.Inode {
	switch {
	case name == ".":
		return directory
	case name == "..":
		return directory.Parent()
	case directory.Target == procTarget && !k.process.seesProc:
		k.fillProc()
	case directory.Target == descriptorsTarget:
		return k.descriptorLink(name)
	}
	return directory.Entry(name)
}

// descriptorNamed returns the descriptor with a name in /proc/self/fd, or nil.
func (k *Kernel) descriptorNamed(name string) *descriptor {
	if number, err := strconv.Atoi(name); err == nil && strconv.Itoa(number) == name {
		return k.descriptor(number)
	}
	return nil
}

// descriptorLink returns an entry of /proc/self/fd, or nil.
func (k *Kernel) descriptorLink(name string) *simdisk.Inode {
	if k.descriptorNamed(name) == nil {
		return nil
	}
	link, node := k.newInode(fs.ModeSymlink|0o700), k.behindLink(name)
	switch {
	case k.special(node) != nil:
		link.Target = k.special(node).specialName()
	case node.Links() == 0:
		link.Target = pathOf(node) + " (deleted)"
	default:
		link.Target = pathOf(node)
	}
	return link
}

// behindLink returns the file to which an entry of /proc/self/fd leads, whatever its name is now.
func (k *Kernel) behindLink(name string) *simdisk.Inode {
	d := k.descriptorNamed(name)
	if node := d.inode(); node != nil {
		return node
	}
	mode := fs.ModeSocket | fs.ModePerm // which can't be opened
	if d.fileSystem() == pipeFS {
		mode = fs.ModeNamedPipe | 0o600
	}
	node := k.newInode(mode)
	node.Target = name
	return node
}

// special returns the descriptor for which behindLink has made up a file, or nil if the file is another one.
func (k *Kernel) special(n *simdisk.Inode) *descriptor {
	if n.Mode&(fs.ModeSocket|fs.ModeNamedPipe) == 0 {
		return nil
	}
	return k.descriptorNamed(n.Target)
}

// generate returns the contents of a file whose Target is the path of its generator.
func (k *Kernel) generate(path string) string {
	for _, g := range generators {
		if g.path == path {
			return g.text(k)
		}
	}
	panic("linux: nothing generates " + path)
}
