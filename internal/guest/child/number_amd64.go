//go:build linux

package child

const numberFstatat, numberMemfdCreate = 262, 319
