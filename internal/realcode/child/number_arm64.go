//go:build linux

package child

const numberFstatat, numberMemfdCreate, numberSeccomp = 79, 279, 277
