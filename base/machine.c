#include "base/machine.h"

#include "base/system.h"

uint64_t memory_of_machine(void)
{
	return system_memory() / 4 * 3;
}

uint64_t memory_resident(void)
{
	return system_resident();
}
