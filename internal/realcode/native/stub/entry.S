// What the stub can't do in C.

#include <asm/unistd.h>

	.text
	.globl _start, real_call, trapped_call, return_from_signal, swap_stacks, begin_thread, enter_program
	.globl real_calls_begin, real_calls_end

// Linux starts the process here. The stack has the arguments, the environment and the auxiliary vector.
_start:
	mov %rsp, %rdi
	call start_stub

// Only the system calls between real_calls_begin and real_calls_end reach the real kernel.
real_calls_begin:

real_call:
	mov %rdi, %rax
	mov %rsi, %rdi
	mov %rdx, %rsi
	mov %rcx, %rdx
	mov %r8, %r10
	mov %r9, %r8
	mov 8(%rsp), %r9
	syscall
	ret

// A new thread begins here, with the address of its registers in rbx. It loads them as if a signal had saved them.
begin_thread:
	mov %rbx, %rsp
return_from_signal:
	mov $__NR_rt_sigreturn, %eax
	syscall
	ud2

real_calls_end:

// trapped_call makes a system call as the program does.
trapped_call:
	mov %rdi, %rax
	mov %rsi, %rdi
	mov %rdx, %rsi
	syscall
	ret

// swap_stacks returns in another thread. The program's own registers are in the frame of SIGSYS, further up the stack.
swap_stacks:
	push %rbx
	push %rbp
	push %r12
	push %r13
	push %r14
	push %r15
	mov %rsp, (%rdi)
	mov %rsi, %rsp
	pop %r15
	pop %r14
	pop %r13
	pop %r12
	pop %rbp
	pop %rbx
	ret

// At the entry of a program, rdx is a function to call at its exit, and rbp ends the chain of frames.
enter_program:
	mov %rdi, %rsp
	xor %edx, %edx
	xor %ebp, %ebp
	jmp *%rsi

	.section .note.GNU-stack, "", @progbits
