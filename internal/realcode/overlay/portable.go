package overlay

import (
	_ "embed"
	"fmt"
	"strings"

	"seedbed.example/internal/base/variables"
)

// This file makes a binary for arm64 compute what one for amd64 does, so that a seed is the same run on both.

var (
	//go:embed arm64/hash.s.txt
	portableHash string
	//go:embed arm64/exp.go.txt
	portableExp string
)

const (
	hashesOfGo126 = "runtime/asm_arm64.s"
	hashesOfGo127 = "internal/runtime/maps/memhash_arm64.s"

	wordHashFrame = "<ABIInternal>(SB),NOSPLIT|NOFRAME,$0-24\n"
	hasAES        = "	MOVB	runtime·useAeshash(SB), R10\n	CBZ	R10, noaes\n"
	toHashWord    = "	B	sbHashWord<>(SB)\n"
	toHashBytes   = "	B	sbHashBytes<>(SB)\n"
)

// portableEdits are made only for arm64.
var portableEdits = []edit{
	// The hash decides the order of maps. All types of keys and package maphash end in these three functions.
	{file: hashesOfGo126, until: 26, anchor: "// func memhash32(", before: portableHash},
	{file: hashesOfGo126, until: 26, anchor: "memhash32" + wordHashFrame + hasAES, after: "	MOVWU	(R0), R0\n" + toHashWord},
	{file: hashesOfGo126, until: 26, anchor: "memhash64" + wordHashFrame + hasAES, after: "	MOVD	(R0), R0\n" + toHashWord},
	{file: hashesOfGo126, until: 26, anchor: "	B	aeshashbody<>(SB)\n", instead: toHashBytes, every: true},
	{file: hashesOfGo127, from: 27, anchor: "// func memHash32AES(", before: portableHash},
	{file: hashesOfGo127, from: 27, anchor: "memHash32AES" + wordHashFrame, after: "	MOVWU	R0, R0\n" + toHashWord},
	{file: hashesOfGo127, from: 27, anchor: "memHash64AES" + wordHashFrame, after: toHashWord},
	{file: hashesOfGo127, from: 27, anchor: "memHashAES<ABIInternal>(SB),NOSPLIT|NOFRAME,$0-32\n", after: toHashBytes},

	// These functions are in assembly on one of the two, which rounds in another way. Pow and others call them.
	{file: "math/exp.go", anchor: "func exp(x float64) float64 {\n", before: portableExp},
	{file: "math/exp.go", anchor: "return archExp(x)", instead: "return seedbedExp(x)"},
	{file: "math/exp.go", anchor: "return archExp2(x)", instead: "return exp2(x)"},
	{file: "math/log.go", anchor: "if f1 < Sqrt2/2 {", instead: "if f1 <= Sqrt2/2 {"},
}

// noFusing keeps the compiler from computing x*y + z with one rounding. The pattern means "quietly, nowhere".
const noFusing = "fmahash=qn"

// makePortable lets a toolchain that compiles for arm64 follow amd64, unless the user has turned that off.
func (t *Toolchain) makePortable(architecture string) error {
	wanted := t.environment.get(variables.LikeAMD64)
	if wanted != "" && wanted != "0" && wanted != "1" {
		return fmt.Errorf("%s=%s: want 0 or 1", variables.LikeAMD64, wanted)
	}
	t.portable = architecture == "arm64" && wanted != "0"

	// Unlike -gcflags, this variable is not replaced by the flags of a user or a debugger.
	given := t.environment.get("GOCOMPILEDEBUG")
	if t.portable && !strings.Contains(given, noFusing) {
		t.Env = append(t.Env, "GOCOMPILEDEBUG="+strings.TrimPrefix(given+","+noFusing, ","))
	}
	return nil
}
