#include "go_asm.h"
#include "textflag.h"

// SPREAD fills a register with the byte in AX.
#define SPREAD(to) \
	IMULL  $0x01010101, AX; \
	MOVD   AX, to;          \
	PSHUFD $0, to, to

// FIND sets a bit for each of the 16 bytes at an offset that is a separator, and for each that is a quote or a line end.
#define FIND(offset, separators, ends) \
	MOVOU    offset(SI)(BX*1), X0; \
	MOVO     X0, X1;               \
	MOVO     X0, X2;               \
	MOVO     X0, X3;               \
	PCMPEQB  X4, X0;               \
	PCMPEQB  X5, X1;               \
	PCMPEQB  X6, X2;               \
	PCMPEQB  X7, X3;               \
	POR      X2, X1;               \
	POR      X3, X1;               \
	PMOVMSKB X0, separators;       \
	PMOVMSKB X1, ends

// func findStops(text []byte, separator byte, to *stops) int
//
// BX moves through the text, whose last block begins at R8. CX counts the stops.
TEXT ·findStops(SB), NOSPLIT, $0-48
	MOVQ    text_base+0(FP), SI
	MOVQ    text_len+8(FP), R8
	MOVQ    to+32(FP), DI
	SUBQ    $32, R8
	MOVBLZX separator+24(FP), AX
	SPREAD(X4)
	MOVL    $0x22, AX
	SPREAD(X5)
	MOVL    $0x0a, AX
	SPREAD(X6)
	MOVL    $0x0d, AX
	SPREAD(X7)
	XORL    CX, CX
	MOVQ    $-32, BX

block:
	ADDQ $32, BX
	CMPQ BX, R8
	JGT  none
	CMPQ CX, $(const_mostStops-32)
	JGT  none
	FIND(0, AX, DX)
	FIND(16, R9, R10)
	SHLL $16, R9
	SHLL $16, R10
	ORL  R10, DX
	ORL  R9, AX
	ORL  DX, AX

	// Only the stops up to the first end count.
	LEAL -1(DX), R9
	XORL DX, R9
	ANDL R9, AX
	JZ   block

stop:
	BSFL  AX, R9
	ADDL  BX, R9
	MOVL  R9, (DI)(CX*4)
	INCQ  CX
	LEAL  -1(AX), R9
	ANDL  R9, AX
	JNZ   stop
	TESTL DX, DX
	JZ    block
	MOVQ  CX, ret+40(FP)
	RET

none:
	MOVQ $0, ret+40(FP)
	RET
