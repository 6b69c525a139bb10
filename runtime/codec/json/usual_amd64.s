#include "go_asm.h"
#include "textflag.h"

// Sixteen bytes from index n of this are the shuffle that moves n bytes to the end, behind zeros.
DATA toEnd<>+0(SB)/8, $-1
DATA toEnd<>+8(SB)/8, $-1
DATA toEnd<>+16(SB)/8, $0x0706050403020100
DATA toEnd<>+24(SB)/8, $0x0f0e0d0c0b0a0908
GLOBL toEnd<>(SB), RODATA|NOPTR, $32

DATA lanes<>+0(SB)/4, $0x22222222  // Y8: quotes
DATA lanes<>+4(SB)/4, $0x5c5c5c5c  // Y9: backslashes
DATA lanes<>+8(SB)/4, $0x20202020  // Y10: the least characters that are no control characters
DATA lanes<>+12(SB)/4, $0x30303030 // X11: zeros
DATA lanes<>+16(SB)/4, $0x76767676 // X12: what lifts a byte above 9 to its high bit
DATA lanes<>+20(SB)/4, $0x010a010a // X5, X6, X7: the weights of single digits, pairs and fours
DATA lanes<>+24(SB)/4, $0x00010064
DATA lanes<>+28(SB)/4, $0x00012710
GLOBL lanes<>(SB), RODATA|NOPTR, $32

// NEED stands before every read: it leaves unless the text has n bytes from SI on.
#define NEED(n) \
	LEAQ n(SI), AX; \
	CMPQ AX, R8;    \
	JHI  leave

// BLANK passes over one space. A branch, unlike a sum, lets the processor read ahead.
#define BLANK \
	CMPB (SI), $' '; \
	JNE  2(PC);      \
	INCQ SI

// ENDED leaves unless a comma or closing brace stands at SI.
#define ENDED \
	CMPB (SI), $','; \
	JEQ  3(PC);      \
	CMPB (SI), $'}'; \
	JNE  leave

// DIGITS passes over 1 to 15 digits. AX is their number and CX their count. The byte behind them exists.
#define DIGITS \
	NEED(16);                       \
	VPXOR      (SI), X11, X0;       \
	VPADDUSB   X0, X12, X1;         \
	VPMOVMSKB  X1, CX;              \
	TZCNTL     CX, CX;              \
	JLS        leave;               \
	ADDQ       CX, SI;              \
	LEAQ       toEnd<>(SB), AX;     \
	VPSHUFB    (AX)(CX*1), X0, X0;  \
	VPMADDUBSW X5, X0, X0;          \
	VPMADDWD   X6, X0, X0;          \
	VPACKUSDW  X0, X0, X0;          \
	VPMADDWD   X7, X0, X0;          \
	VMOVD      X0, AX;              \
	VPEXTRD    $1, X0, DX;          \
	IMULQ      $100000000, AX;      \
	ADDQ       DX, AX

// PLAIN loads 32 bytes into Y0, and counts in CX the leading ones that are plain. The carry tells that all are.
// The comparison is signed, so bytes that are not ASCII are less than a space too.
#define PLAIN \
	NEED(33);              \
	VMOVDQU   (SI), Y0;    \
	VPCMPGTB  Y0, Y10, Y1; \
	VPCMPEQB  Y0, Y8, Y2;  \
	VPCMPEQB  Y0, Y9, Y3;  \
	VPOR      Y1, Y2, Y1;  \
	VPOR      Y1, Y3, Y1;  \
	VPMOVMSKB Y1, CX;      \
	TZCNTL    CX, CX

// ROOM loads the text of the column: DX is its start, BX its length, and R13 the greatest at which a block has room.
#define ROOM \
	MOVQ buffers_Text(DI), DX;     \
	MOVQ buffers_Text+8(DI), BX;   \
	MOVQ buffers_Text+16(DI), R13; \
	SUBQ $32, R13

#define QUOTE \
	CMPB (SI), $0x22; \
	JNE  leave;       \
	INCQ SI

// func scanUsual(d *Decoder, last *member, at, row int) (end int, reached *member, fields int, closed bool)
//
// SI moves through the text, which ends at R8. R9 is behind the last member that is done, R10. R11 is the member
// that is tried, DI its column, and R12 the serial of the record.
TEXT ·scanUsual(SB), NOSPLIT, $8-57
	MOVQ d+0(FP), AX
	MOVQ Decoder_serial(AX), R12
	MOVQ Decoder_text(AX), SI
	MOVQ Decoder_text+8(AX), R8
	ADDQ SI, R8
	ADDQ at+16(FP), SI
	MOVQ SI, R9
	MOVQ last+8(FP), R10
	MOVQ $0, fields+48(FP)
	MOVB $0, closed+56(FP)
	VPBROADCASTD lanes<>+0(SB), Y8
	VPBROADCASTD lanes<>+4(SB), Y9
	VPBROADCASTD lanes<>+8(SB), Y10
	VPBROADCASTD lanes<>+12(SB), X11
	VPBROADCASTD lanes<>+16(SB), X12
	VPBROADCASTD lanes<>+20(SB), X5
	VPBROADCASTD lanes<>+24(SB), X6
	VPBROADCASTD lanes<>+28(SB), X7

member:
	MOVQ    member_after(R10), R11
	TESTQ   R11, R11
	JZ      leave
	CMPQ    member_seen(R11), R12
	JEQ     leave
	NEED(20) // a key between spaces, a sign and a digit
	BLANK
	VMOVDQU (SI), X0
	VPXOR   member_key+key_words(R11), X0, X0
	VPTEST  member_key+key_masks(R11), X0
	JNZ     leave
	MOVBLZX member_usual(R11), BX
	CMPL    BX, $const_usualNone
	JEQ     leave
	ADDQ    member_key+key_text+8(R11), SI
	BLANK
	MOVQ    member_column(R11), DI
	CMPL    BX, $const_usualText
	JEQ     text
	CMPL    BX, $const_usualInstant
	JEQ     instant
	CMPL    BX, $const_usualUnread
	JEQ     unread
	MOVQ    SI, value-8(SP)
	CMPB    (SI), $0x22
	JEQ     passText

	// A number: R13 is -1 if it is negative, and 0 if not.
	XORL R13, R13
	CMPB (SI), $'-'
	JNE  whole
	INCQ SI
	DECQ R13

whole:
	MOVBLZX (SI), R14
	DIGITS
	CMPL    R14, $'0'
	JNE     3(PC)
	CMPL    CX, $1
	JNE     leave
	CMPL    BX, $const_usualInteger
	JNE     double
	XORQ    R13, AX
	SUBQ    R13, AX
	JMP     store

double:
	// Every step is exact but the division, so the result is rounded once.
	VCVTSI2SDQ AX, X11, X2
	CMPB       (SI), $'.'
	JNE        sign
	INCQ       SI
	MOVL       CX, R14
	DIGITS
	ADDL       CX, R14
	CMPL       R14, $const_mostDigits
	JHI        leave
	LEAQ       ·powers(SB), DX
	VCVTSI2SDQ AX, X11, X3
	VMULSD     (DX)(CX*8), X2, X2
	VADDSD     X3, X2, X2
	VDIVSD     (DX)(CX*8), X2, X2

sign:
	CMPL  BX, $const_usualPassed
	JGE   passed
	VMOVQ X2, AX
	SHLQ  $63, R13
	ORQ   R13, AX

store:
	ENDED
	MOVQ buffers_Values(DI), DX
	MOVQ row+24(FP), CX
	MOVQ AX, (DX)(CX*8)

written:
	MOVQ R12, member_seen(R11)
	INCQ fields+48(FP)

done:
	INCQ SI
	MOVQ SI, R9
	MOVQ R11, R10
	CMPB -1(SI), $','
	JEQ  member
	MOVB $1, closed+56(FP)

leave:
	MOVQ d+0(FP), AX
	SUBQ Decoder_text(AX), R9
	MOVQ R9, end+32(FP)
	MOVQ R10, reached+40(FP)
	VZEROUPPER
	RET

text:
	QUOTE
	ROOM

block:
	CMPQ    BX, R13
	JGT     leave
	PLAIN
	VMOVDQU Y0, (DX)(BX*1)
	JCC     endText
	ADDQ    $32, SI
	ADDQ    $32, BX
	JMP     block

endText:
	ADDQ CX, SI
	ADDQ CX, BX
	QUOTE
	ENDED

copied:
	CMPQ BX, $const_mostText
	JGT  leave
	MOVQ BX, buffers_Text+8(DI)
	MOVQ buffers_Offsets(DI), DX
	MOVQ row+24(FP), CX
	MOVL BX, 4(DX)(CX*4)
	JMP  written

unread:
	QUOTE
	SUBQ $32, SI

unreadBlock:
	ADDQ $32, SI
	PLAIN
	JCS  unreadBlock
	ADDQ CX, SI
	QUOTE
	ENDED
	MOVQ buffers_Text+8(DI), BX
	JMP  copied

passText:
	CMPL BX, $const_usualPassed
	JLT  leave
	SUBQ $31, SI

passBlock:
	ADDQ $32, SI
	PLAIN
	JCS  passBlock
	ADDQ CX, SI
	QUOTE

passed:
	ENDED
	CMPL BX, $const_usualPassed
	JEQ  done
	NEED(32)
	ROOM
	MOVQ value-8(SP), CX
	SUBQ SI, CX

keepBlock:
	// CX rises to the end of the value, and then tells how much too far the last block went.
	CMPQ    BX, R13
	JGT     leave
	VMOVDQU (SI)(CX*1), Y0
	VMOVDQU Y0, (DX)(BX*1)
	ADDQ    $32, BX
	ADDQ    $32, CX
	JLT     keepBlock
	SUBQ    CX, BX
	JMP     copied

instant:
	// R13 adds up the nanoseconds.
	QUOTE
	NEED(20)
	VMOVDQU (SI), X0
	VPXOR   member_minute+minute_text(R11), X0, X0
	VPTEST  X0, X0
	JNZ     leave
	CMPB    16(SI), $':'
	JNE     leave
	MOVBLZX 17(SI), AX
	MOVBLZX 18(SI), CX
	SUBL    $'0', AX
	SUBL    $'0', CX
	CMPL    AX, $5
	JHI     leave
	CMPL    CX, $9
	JHI     leave
	LEAL    (AX)(AX*4), AX
	LEAL    (CX)(AX*2), R13
	IMULQ   $1000000000, R13
	ADDQ    member_minute+minute_nanoseconds(R11), R13
	ADDQ    $19, SI
	CMPB    (SI), $'.'
	JNE     zone
	INCQ    SI
	DIGITS
	MOVL    $9, BX
	SUBL    CX, BX
	JLT     leave
	LEAQ    ·tens(SB), DX
	IMULQ   (DX)(BX*8), AX
	ADDQ    AX, R13

zone:
	NEED(8)
	MOVQ (SI), AX
	ANDQ member_minute+minute_zoneMask(R11), AX
	JZ   leave // as it is while no minute is known
	CMPQ AX, member_minute+minute_zone(R11)
	JNE  leave
	ADDQ member_minute+minute_zoneSize(R11), SI
	MOVQ R13, AX
	JMP  store
