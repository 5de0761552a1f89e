#include "textflag.h"

#define GETPID MOVQ $39, AX; SYSCALL

TEXT ·plainCall(SB), NOSPLIT, $0-8
	MOVQ $39, AX
	SYSCALL
	MOVQ AX, ret+0(FP)
	RET

TEXT ·macroCall(SB), 0, $64-8
	XORQ R14, R14
	GETPID
	MOVQ AX, ret+0(FP)
	RET

TEXT ·blockingCall(SB), NOSPLIT, $0-8
	CALL runtime·entersyscall(SB)
	GETPID
	MOVQ AX, ret+0(FP)
	CALL runtime·exitsyscall(SB)
	RET

TEXT ·lookalike(SB), NOSPLIT, $0-8
	MOVQ $0x050f050f, AX
	MOVQ AX, ret+0(FP)
	RET
