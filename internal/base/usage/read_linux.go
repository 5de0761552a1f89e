package usage

import "syscall"

// read returns the beginning of a file, or nil. With package os the file would become an input of the test, whose result
// go test could then never take from its cache.
func read(path string) []byte {
	file, err := syscall.Open(path, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return nil
	}
	defer syscall.Close(file)
	text := make([]byte, 1024)
	n, _ := syscall.Read(file, text)
	return text[:max(n, 0)]
}
