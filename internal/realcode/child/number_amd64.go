//go:build linux

package child

const numberFstatat, numberMemfdCreate, numberSeccomp = 262, 319, 317
