// The few functions of a C library that the stub and its compiler need.

#include "stub.h"

void *memcpy(void *to, const void *from, size_t size) {
	void *next = to;
	__asm__ volatile("rep movsb" : "+D"(next), "+S"(from), "+c"(size) : : "memory");
	return to;
}

void *memmove(void *to, const void *from, size_t size) {
	if (to <= from) {
		return memcpy(to, from, size); // which copies upwards
	}
	for (size_t i = size; i > 0; i--) {
		((volatile char *)to)[i - 1] = ((const char *)from)[i - 1]; // or the compiler might call memmove for this
	}
	return to;
}

void *memset(void *to, int value, size_t size) {
	void *next = to;
	__asm__ volatile("rep stosb" : "+D"(next), "+c"(size) : "a"(value) : "memory");
	return to;
}

size_t text_length(const char *text) {
	size_t length = 0;
	while (text[length] != 0) {
		length++;
	}
	return length;
}
