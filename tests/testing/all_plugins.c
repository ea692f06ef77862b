#include "modules/builtin_plugins.h"

__attribute__((constructor)) static void add_all(void)
{
	builtin_add();
}
