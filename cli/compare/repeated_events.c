#include "repeated_events.h"

#include "command.h"
#include "stored_run.h"

#include "attacks/attack.h"
#include "base/child.h"
#include "base/cleanup.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/system.h"
#include "engine/world.h"
#include "lab/trace.h"
#include "protocols/questions.h"
#include "workloads/decision_listener.h"
#include "workloads/workload.h"

#include <fcntl.h>
#include <math.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
#include <xxhash.h>

#define NUMBERS_AT_ONCE 512

struct sender {
	const struct repetition *repetition;
	uint64_t wanted, n_events;
	struct trace_text text;
	struct event_words words; /* those that hold for the whole run */
	struct event_mark open;   /* for the events since the last mark */
};

/* Sends the open mark, unless it has no event. */
static void send_mark(struct sender *sender)
{
	if (sender->open.first_event < sender->n_events) {
		fwrite(&sender->open, sizeof(sender->open), 1, sender->repetition->pipe);
	}
	sender->open = (struct event_mark){.first_event = sender->n_events};
}

[[noreturn]] static void leave(struct sender *sender, int status)
{
	fflush(sender->repetition->pipe);
	cleanup_now();
	_exit(status);
}

static bool is_data(const struct trace_event *event)
{
	return event->step != NULL && event->step->is_data;
}

static inline uint64_t mix(uint64_t hash, uint64_t word)
{
	hash = (hash ^ word) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 32;
}

static uint64_t mix_text(uint64_t hash, const char *text)
{
	return XXH3_64bits_withSeed(text, strlen(text), hash);
}

/* Continues a hash with an event. Only the description of a message shows its body, which takes long. It is needed where
 * no earlier event determines the body: for scripts, clients and attackers. */
static uint64_t add_event(const struct sender *sender, uint64_t hash, const struct trace_event *event)
{
	const struct message *message = event->message;
	const bool is_exact = !sender->repetition->has_tolerance;
	hash = mix(mix(hash + event->what, is_data(event) ? 0 : (uint64_t)event->at_ns),
		event->node | (uint64_t)event->peer << 32);
	if (event->step != NULL) {
		return mix_text(mix(hash, event->item | (uint64_t)event->step->sender << 32), event->step->name);
	}
	if (message == NULL) {
		hash = mix(mix(hash + event->timer, event->item | (uint64_t)event->transaction << 32), event->view);
		hash = mix(mix(hash, event->instance), is_exact ? event->digest : 0);
		return event->what == TRACE_FAULT ? mix_text(hash, event->text) : hash;
	}
	hash = mix(hash, message->kind | (uint64_t)message->flags << 8 | (uint64_t)message->size_bytes << 32);
	hash = mix(mix(hash, message->view), message->instance);
	const struct shaping *shaping = event->shaping;
	if (shaping != NULL) {
		hash = mix(mix(hash + shaping->unsent, (uint64_t)shaping->delay_ns), (uint64_t)shaping->not_before_ns);
		hash = mix(hash, shaping->n_duplicates);
	}
	const struct trace_run *run = &sender->text.run;
	const bool has_own_body = event->node >= run->n_validators || protocol_is_script(run->protocol);
	if (is_exact && (event->what == TRACE_LIE || (event->what == TRACE_SEND && has_own_body))) {
		char description[sizeof(sender->words.details)];
		trace_describe(run, message, description, sizeof(description));
		hash = mix_text(hash, description);
	}
	/* Raft's replies carry a commit index in `extra` only if the scenario can lose messages, which is a side effect too. */
	const uint64_t extra = sender->repetition->skips_side_effects ? 0 : message->extra;
	return is_exact ? mix(mix(hash, message->digest), extra) : hash;
}

static void send_words(struct sender *sender, const struct trace_event *event)
{
	struct event_words words = sender->words;
	words.hash = add_event(sender, 0, event) + (event->step == NULL ? 0 : event->step->n);
	const bool has_item = event->step != NULL || event->what == TRACE_ACCEPTED ||
		(event->what == TRACE_SUBMITTED && event->item != NODE_NO_ITEM);
	words.time_s = sim_time_to_s(event->at_ns);
	words.item = has_item ? (double)event->item : (double)NAN;
	snprintf(words.step, sizeof(words.step), "%s", event->step != NULL ? event->step->name : trace_words[event->what]);
	words.is_data = is_data(event);
	words.follows_attacks = event->step != NULL && event->step->follows_attacks;
	words.is_of_sender = event->step != NULL && event->step->sender != NODE_NONE;
	if (words.is_of_sender) {
		trace_name_sender(event->step, words.node);
	} else if (event->node != NODE_NONE) {
		trace_node_name(&sender->text.run, event->node, words.node);
	}
	sender->text.out = must(fmemopen(words.details, sizeof(words.details) - 1, "w"));
	trace_print_details(&sender->text, event);
	if (event->message != NULL) {
		fprintf(sender->text.out, " (%u bytes)", event->message->size_bytes);
	}
	fclose(sender->text.out);
	fwrite(&words, sizeof(words), 1, sender->repetition->pipe);
	if (sender->n_events > sender->wanted + MARK_EVENTS) {
		leave(sender, EXIT_DONE);
	}
}

static void send_step(struct sender *sender, const struct trace_event *event)
{
	const struct value_step *step = event->step;
	send_mark(sender);
	sender->open = (struct event_mark){
		add_event(sender, 0, event), sender->n_events++, step->n, step->is_data, step->is_unused};
	send_mark(sender);
	double numbers[NUMBERS_AT_ONCE];
	for (uint32_t k = 0; k < step->n; k++) {
		const double number = value_step_number(step, k);
		numbers[k % NUMBERS_AT_ONCE] = isnan(number) ? (double)NAN : number;
		if (k + 1 == step->n || (k + 1) % NUMBERS_AT_ONCE == 0) {
			fwrite(numbers, sizeof(*numbers), k % NUMBERS_AT_ONCE + 1, sender->repetition->pipe);
		}
	}
}

/* Long before an attack or a fault acts, its presence starts the timers that look for lost messages, decides whose results
 * an item waits for, and is announced in the trace. */
static bool is_side_effect(const struct trace_event *event)
{
	return event->what == TRACE_TIMER || event->what == TRACE_ACCEPTED || event->what == TRACE_ATTACK;
}

/* A protocol's reasons are left out, since another wording changes nothing. */
static void send_event(void *context, const struct trace_event *event)
{
	struct sender *sender = context;
	if (trace_words[event->what] == NULL || event->what == TRACE_REASON) {
		return;
	}
	if (sender->repetition->skips_side_effects && is_side_effect(event)) {
		return;
	}
	if (sender->wanted != ALL_MARKS) {
		if (sender->n_events++ >= sender->wanted) {
			send_words(sender, event);
		}
	} else if (event->step != NULL) {
		send_step(sender, event);
	} else {
		sender->open.hash = add_event(sender, sender->open.hash, event);
		if (++sender->n_events == sender->open.first_event + MARK_EVENTS) {
			send_mark(sender);
		}
	}
}

static void begin(void *context, const struct trace_run *run)
{
	struct sender *sender = context;
	const struct scenario *scenario = run->scenario;
	const struct workload_common *workload = scenario->workload.settings;
	sender->text.run = *run;
	sender->words.has_rewards = scenario->rewards.plugin != NULL;
	sender->words.has_validation = workload->validation != VALIDATION_OFF;
	for (size_t i = 0; i < scenario->attacks.n; i++) {
		const struct attack *attack = (const void *)scenario->attacks.values[i].plugin;
		sender->words.has_probing_attack |= attack->uses_defence;
	}
}

/* Returns the result's path from the folder in which its run is repeated. */
static const char *enter_folder(const struct repetition *repetition)
{
	const char *path = repetition->path, *slash = strrchr(path, '/');
	char folder[PATH_MAX];
	snprintf(folder, sizeof(folder), "%.*s", repetition->has_inputs_beside ? (int)(slash + 1 - path) : 0, path);
	return chdir(folder) == 0 ? slash + 1 : path;
}

#define EXIT_LACKING 99 /* of a repetition, which has printed the versions that its program lacks */

static int status_after_difference(const struct repetition *repetition, const char *needs)
{
	char line[1024];
	FILE *file = fopen(needs, "r");
	const bool lacks = file != NULL && fgets(line, sizeof(line), file) != NULL;
	if (file != NULL) {
		fclose(file);
	}
	if (!lacks) {
		return EXIT_NO;
	}
	complain("the code of %s needs %.*s", repetition->path, (int)strcspn(line, "\n"), line);
	return EXIT_LACKING;
}

[[noreturn]] static void repeat(const struct repetition *repetition, uint64_t event_i)
{
	struct sender sender = {repetition, event_i, .words = {.time_s = NAN, .item = NAN}};
	const char *path = enter_folder(repetition);
	scenario_notes_hidden = true;
	const struct scenario_file *file = scenario_given(path, &(struct option_values){0}, false);
	const uint64_t n_replications = file == NULL ? 1 : (uint64_t)scenario_point(file, 0)->replications;
	const uint64_t run = (uint64_t)repetition->run;
	if (file == NULL || run / n_replications >= scenario_n_points(file)) {
		leave(&sender, EXIT_USAGE);
	}
	char folder[TEMPORARY_PATH], needs[TEMPORARY_PATH + 16] = "";
	if (temporary_create("diff", folder)) {
		snprintf(needs, sizeof(needs), "%s/needs", folder);
		setenv(NEEDS_VARIABLE, needs, 1);
	}
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	const struct run_request request = {file, &schemas, run / n_replications, run % n_replications,
		.trace = &(struct trace_sink){&sender, begin, send_event, .skips_handlers = true},
		.memory = {memory_of_machine(), 1}, .decisions = &trace_values};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256] = "";
	if (!run_one(&request, &blocks, &summary, error)) {
		snprintf(sender.words.details, sizeof(sender.words.details), "%s", error);
		run_blocks_finish(&blocks);
		run_failed(&request, error, &(struct run_blocks){0}, &summary);
	}
	if (event_i == ALL_MARKS) {
		send_mark(&sender);
	} else {
		fwrite(&sender.words, sizeof(sender.words), 1, repetition->pipe);
	}
	const int status = note_other_run(path, &summary) ? status_after_difference(repetition, needs) : EXIT_DONE;
	if (needs[0] != '\0') {
		temporary_remove(folder);
	}
	leave(&sender, status);
}

void repetition_begin(struct repetition *repetition, uint64_t event_i)
{
	int ends[2];
	repetition->process = system_pipe(ends) ? child_fork() : -1;
	if (repetition->process < 0) {
		complain(FOR_CALLER("[[--first|first=True]] cannot start a process: end other programs, and try again"));
		exit(EXIT_ENVIRONMENT);
	}
	const bool is_child = repetition->process == 0;
	close(ends[!is_child]);
	repetition->pipe = must(fdopen(ends[is_child], is_child ? "w" : "r"));
	if (is_child) {
		if (event_i != ALL_MARKS) { /* the first repetition has printed all notes */
			dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
		}
		repeat(repetition, event_i);
	}
}

bool repetition_end(struct repetition *repetition)
{
	char rest[BUFSIZ];
	while (fread(rest, 1, sizeof(rest), repetition->pipe) > 0) {
	}
	fclose(repetition->pipe);
	int status;
	const bool has_exited = waitpid(repetition->process, &status, 0) > 0 && WIFEXITED(status);
	repetition->lacks_versions = has_exited && WEXITSTATUS(status) == EXIT_LACKING;
	return has_exited && WEXITSTATUS(status) == EXIT_DONE;
}
