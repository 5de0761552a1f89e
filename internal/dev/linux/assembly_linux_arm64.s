#include "textflag.h"

#define GETPID MOVD $172, R8; SVC

TEXT ·plainCall(SB), NOSPLIT, $0-8
	MOVD $172, R8
	SVC
	MOVD R0, ret+0(FP)
	RET

TEXT ·macroCall(SB), 0, $64-8
	GETPID
	MOVD R0, ret+0(FP)
	RET

TEXT ·blockingCall(SB), NOSPLIT, $0-8
	BL runtime·entersyscall(SB)
	GETPID
	MOVD R0, ret+0(FP)
	BL runtime·exitsyscall(SB)
	RET

TEXT ·lookalike(SB), NOSPLIT, $0-8
	MOVD $0x050f050f, R0
	MOVD R0, ret+0(FP)
	RET
