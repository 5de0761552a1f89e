//go:build linux

package child

const numberFstatat, numberMemfdCreate = 79, 279
