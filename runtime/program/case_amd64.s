#include "textflag.h"

// func changeBlocks(to, from []byte, first byte)
//
// SI is the text, DI the room, BX the index of a block and CX their end.
TEXT ·changeBlocks(SB), NOSPLIT, $0-49
	MOVQ    to_base+0(FP), DI
	MOVQ    from_base+24(FP), SI
	MOVQ    from_len+32(FP), CX
	MOVBQZX first+48(FP), DX
	MOVQ    $0x80, AX
	SUBQ    DX, AX
	MOVQ    $0x0101010101010101, DX
	IMULQ   DX, AX
	MOVQ    AX, X1
	PUNPCKLQDQ X1, X1 // added, it makes the letters the 26 least signed bytes
	MOVQ    $0x9a9a9a9a9a9a9a9a, AX
	MOVQ    AX, X2
	PUNPCKLQDQ X2, X2 // the byte behind those
	MOVQ    $0x2020202020202020, AX
	MOVQ    AX, X3
	PUNPCKLQDQ X3, X3 // the bit in which the cases differ
	XORL    BX, BX
	JMP     next

block:
	MOVOU   (SI)(BX*1), X0
	MOVO    X0, X4
	PADDB   X1, X4
	MOVO    X2, X5
	PCMPGTB X4, X5
	PAND    X3, X5
	PXOR    X5, X0
	MOVOU   X0, (DI)(BX*1)
	ADDQ    $16, BX

next:
	CMPQ BX, CX
	JLT  block
	RET
